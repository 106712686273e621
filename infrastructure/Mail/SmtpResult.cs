namespace Actors.Mail;

/// <summary>The result of an attempt to send an email.</summary>
/// <param name="Reason">The SMTP response or error message, or null on success.</param>
public sealed record SmtpResult(SmtpVerdict Verdict, string? Reason);
