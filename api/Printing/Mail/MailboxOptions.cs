namespace Actors.Api.Printing;

/// <summary>The mailbox to which members email documents. Printing by email is off unless a host is set.</summary>
internal sealed class MailboxOptions : ISettings
{
    /// <summary>The domains of Exchange Online: worldwide, for the US government, and in China.</summary>
    private static readonly string[] s_microsoftDomains =
    [
        ".office365.com",
        ".office.com",
        ".office365.us",
        ".outlook.cn",
    ];

    public static string Section => "Mailbox";

    /// <summary>The host name of the IMAP server. Default: none.</summary>
    [NotSecret]
    public string? Host { get; set; }

    /// <summary>
    /// The IMAP port. Port 993 uses implicit TLS. Other ports use STARTTLS, or no TLS on localhost. Default: 993.
    /// </summary>
    [Range(1, 65535, ErrorMessage = "{0} must be a port, {1} to {2}")]
    public int Port { get; set; } = 993;

    /// <summary>The email address to which members send documents. Default: none.</summary>
    [NotSecret]
    public string? Address { get; set; }

    /// <summary>The IMAP user name. Default: the email address.</summary>
    public string? User { get; set; }

    /// <summary>The IMAP password. Default: none.</summary>
    public string? Password { get; set; }

    /// <summary>The OAuth token endpoint, to sign in to the IMAP server without a password. Default: none.</summary>
    [NotSecret]
    public string? OAuthTokenUrl { get; set; }

    /// <summary>The ID of the application that signs in with OAuth. Default: none.</summary>
    [NotSecret]
    public string? OAuthClientId { get; set; }

    /// <summary>The secret of that application. Default: none.</summary>
    public string? OAuthClientSecret { get; set; }

    /// <summary>The scope of the access token. Default: https://outlook.office365.com/.default.</summary>
    [NotSecret]
    public string OAuthScope { get; set; } = OAuthClient.DefaultScope;

    /// <summary>
    /// The name that the mail provider writes in Authentication-Results headers, such as mx.google.com. Default: none.
    /// </summary>
    [NotSecret]
    public string? AuthServId { get; set; }

    /// <summary>
    /// When to trust an email's Authentication-Results header, which a sender could forge: AboveReceived (only above
    /// all Received headers), AlwaysAdded (the provider adds one to every email) or Microsoft365. Default: none.
    /// </summary>
    public MailboxTrust? Trust { get; set; }

    /// <summary>How often the mailbox is polled. Default: 00:00:20.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Interval { get; set; } = TimeSpan.FromSeconds(20);

    /// <summary>Returns the application that signs in with OAuth, or null if OAuth is not used.</summary>
    public OAuthClient? GetOAuthClient() =>
        OAuthClient.Create(Section, OAuthTokenUrl, OAuthClientId, OAuthClientSecret, OAuthScope);

    public IEnumerable<string> Validate()
    {
        if (Host is not null && Address is null)
        {
            yield return "With Mailbox:Host, set Mailbox:Address.";
        }

        if (Host is not null && (Password is null) == (OAuthClientId is null))
        {
            yield return "With Mailbox:Host, set either Mailbox:Password or Mailbox:OAuthClientId.";
        }

        foreach (var problem in OAuthClient.Validate(Section, OAuthTokenUrl, OAuthClientId, OAuthClientSecret))
        {
            yield return problem;
        }

        if (Host is not null && AuthServId is null && Trust is not MailboxTrust.Microsoft365)
        {
            yield return "With Mailbox:Host, set Mailbox:AuthServId, unless Mailbox:Trust is Microsoft365.";
        }

        if (Host is not null && Trust is null)
        {
            yield return "With Mailbox:Host, set Mailbox:Trust, because a sender can forge Authentication-Results. "
                + "Use Microsoft365 for a mailbox in Exchange Online. "
                + "Use AboveReceived if the provider puts that header above all Received headers. "
                + "Use AlwaysAdded only if the provider adds it to every message, including those from its own users.";
        }

        if (Host is not null && Trust is MailboxTrust.Microsoft365 && !MayBeExchangeOnline(Host))
        {
            yield return $"Mailbox:Trust is Microsoft365, but Mailbox:Host is '{Host}'. "
                + "At another provider, a sender can forge the headers of Exchange Online. "
                + "Use outlook.office365.com, or another value of Mailbox:Trust.";
        }

        if (Address is not null && !MailAddresses.IsValid(Address))
        {
            yield return $"Mailbox:Address is '{Address}', which is not a valid email address.";
        }
    }

    /// <summary>A local host may be a tunnel or a proxy.</summary>
    private static bool MayBeExchangeOnline(string host) =>
        MailOptions.IsLoopback(host)
        || s_microsoftDomains.Any(domain => host.EndsWith(domain, StringComparison.OrdinalIgnoreCase));
}
