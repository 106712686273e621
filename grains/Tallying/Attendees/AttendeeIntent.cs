namespace Actors.Tallying;

/// <summary>
/// An operation that <see cref="AttendeeGrain"/> has started but not finished. It is stored so that the grain can
/// resume it after a crash.
/// </summary>
/// <param name="IsReplacement">
/// True if the certificate must be revoked and replaced. False if the attendee's check-in only has to be moved to their
/// current certificate.
/// </param>
[GenerateSerializer, Alias("actors.tallying.attendee-intent")]
internal sealed record AttendeeIntent(string Campaign, bool IsReplacement);
