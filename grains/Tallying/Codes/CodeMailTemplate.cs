namespace Actors.Tallying;

/// <summary>The subject and text of a campaign's QR code emails.</summary>
/// <param name="Site">The base URL of the link in the email, or an empty string for no link.</param>
public sealed record CodeMailTemplate(string Campaign, string Subject, string Text, string Site);
