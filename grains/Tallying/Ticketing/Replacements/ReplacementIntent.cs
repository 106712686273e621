namespace Actors.Tallying.Ticketing;

/// <summary>
/// An operation that <see cref="TicketReplacementGrain"/> has started but not finished. It is stored so that the grain
/// can resume it after a crash.
/// </summary>
/// <param name="IsReplacement">
/// True if the certificate must be revoked and replaced. False if only its passages have to be moved to its
/// replacement.
/// </param>
/// <param name="NewHolder">For a transfer, the content of the replacement. Null copies the certificate's own.</param>
[GenerateSerializer, Alias("actors.tallying.attendee-intent")]
internal sealed record ReplacementIntent(string Campaign, bool IsReplacement, SaveCertificate? NewHolder = null);
