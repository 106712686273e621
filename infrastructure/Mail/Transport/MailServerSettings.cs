namespace Actors.Mail;

/// <summary>A mail server that was entered in the console.</summary>
/// <param name="Port">The port, or null for the usual port of the encryption.</param>
/// <param name="From">The sender, with an optional name.</param>
public sealed record MailServerSettings(
    string Host,
    int? Port,
    MailSecurity Security,
    string? User,
    string? Password,
    string From
)
{
    /// <summary>The sending rate, or null for that of the provider.</summary>
    public int? MaxPerHour { get; init; }

    /// <summary>The most emails in any 24 hours, or null for the limit of the provider.</summary>
    public int? MaxPerDay { get; init; }

    /// <summary>Returns only the host, so that the password cannot reach a log.</summary>
    public override string ToString() => Host;
}
