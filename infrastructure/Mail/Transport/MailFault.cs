namespace Actors.Mail;

/// <summary>Why the mail server takes no email from this installation. The values are persisted.</summary>
public enum MailFault
{
    /// <summary>The reply gives no reason that is understood.</summary>
    Unclear = 0,
    Connection = 1,
    Encryption = 2,
    SignIn = 3,

    /// <summary>The name in the EHLO command is refused.</summary>
    HostName = 4,
    Sender = 5,
    Relay = 6,
    Blocklist = 7,
    Quota = 8,
    Busy = 9,
}
