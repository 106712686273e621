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

    /// <summary>The provider refuses further sign-ins for a while. The password may be correct.</summary>
    SignInLimit = 10,

    /// <summary>The provider accepts no password, and asks for OAuth.</summary>
    OAuthRequired = 11,

    /// <summary>SMTP sign-in is switched off for the account, or needs an app password.</summary>
    SignInNotAllowed = 12,

    /// <summary>The sender's own mailbox is full, so the provider cannot keep a copy of the email.</summary>
    MailboxFull = 13,

    /// <summary>The provider has suspended the account, or it has no licence.</summary>
    AccountBlocked = 14,

    /// <summary>The account has sent too many emails within minutes.</summary>
    RateLimit = 15,

    /// <summary>The queue has sent as many emails in 24 hours as its own limit allows.</summary>
    DailyLimit = 16,
}
