namespace Actors.Mail;

/// <summary>Why sending is paused. Single emails are still tried, and the first accepted one ends the pause.</summary>
/// <param name="Reply">The mail server's last reply or the connection error, without email addresses.</param>
public sealed record MailPause(MailFault Fault, string Reply, DateTimeOffset Since);
