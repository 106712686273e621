namespace Actors.Tallying.Outbox;

/// <summary>A ticket whose email shows another time or place than it has now.</summary>
/// <param name="Mail">The ID of this email, or null if it was for a former address or a replaced ticket.</param>
/// <param name="Recipient">See <see cref="Recipients.GetKey"/>.</param>
public sealed record OutdatedTicket(Guid Certificate, string? Mail, string Recipient);
