namespace Actors.Mail;

/// <summary>A link in an email.</summary>
/// <param name="Url">An absolute URL, or an empty string to show only the label.</param>
public sealed record MailLink(string Label, string Url);
