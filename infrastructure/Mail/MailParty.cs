namespace Actors.Mail;

/// <summary>An email address with an optional display name.</summary>
/// <param name="Address">The bare address, such as <c>a@example.org</c>. The local part must be ASCII.</param>
public sealed record MailParty(string Address, string? Name = null);
