namespace Actors.Mail;

/// <summary>The result of an attempt to send an email.</summary>
/// <param name="Reason">The SMTP response or error message, or null on success.</param>
public sealed record SmtpResult(SmtpVerdict Verdict, string? Reason)
{
    /// <summary>The installation's fault, or null if the result is clearly about the recipient or the email.</summary>
    public MailFault? Fault { get; init; }

    /// <summary>Whether the server had seen the recipient or the content, which may be the real cause.</summary>
    public bool MayConcernMail { get; init; }

    /// <summary>Whether the reply names no cause, and a chosen address or text could have provoked it.</summary>
    public bool MayBeProvoked { get; init; }
}
