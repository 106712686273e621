namespace Actors.Mail;

/// <summary>How the connection to the mail server is protected.</summary>
public enum MailSecurity
{
    /// <summary>Upgrades the connection with STARTTLS, and fails if the mail server does not support it.</summary>
    StartTls,

    /// <summary>Uses TLS from the start of the connection (implicit TLS).</summary>
    Tls,

    /// <summary>Does not encrypt the connection.</summary>
    None,
}
