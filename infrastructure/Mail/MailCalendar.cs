namespace Actors.Mail;

/// <summary>
/// A calendar event in an email (RFC 6047). It is sent inline, and again as an attachment for mail clients that have no
/// calendar support.
/// </summary>
/// <param name="Method"><c>PUBLISH</c> or <c>CANCEL</c> (RFC 5546). Must match the METHOD in the text.</param>
/// <param name="Text">The event in iCalendar format (RFC 5545).</param>
public sealed record MailCalendar(string Method, string Text);
