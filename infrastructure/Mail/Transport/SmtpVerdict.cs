namespace Actors.Mail;

/// <summary>The outcome of an attempt to send an email.</summary>
public enum SmtpVerdict
{
    /// <summary>The mail server accepted the email.</summary>
    Taken,

    /// <summary>The failure is transient, and the email should be retried.</summary>
    Later,

    /// <summary>The failure is permanent.</summary>
    Refused,
}
