namespace Actors.Tallying;

/// <summary>A ticket whose email shows another time or place than it has now.</summary>
/// <param name="Mail">The ID that this email had in the mail queue.</param>
/// <param name="Recipient">See <see cref="Recipients.GetKey"/>.</param>
public sealed record OutdatedTicket(Guid Certificate, string Mail, string Recipient);
