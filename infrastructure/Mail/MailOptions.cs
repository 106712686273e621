namespace Actors.Mail;

/// <summary>
/// Settings for the outgoing mail server. Without a host, the server from the console is used, so read the host, the
/// credentials and the sender from <see cref="MailServerProvider"/>. The alternative names in upper case,
/// such as MAIL_HOST, keep deployment scripts written for other programs working.
/// </summary>
public sealed class MailOptions : ISettings
{
    public const int HighestRate = 1_000_000;

    private const int SubmissionPort = 587;
    private const int SubmissionTlsPort = 465;
    private const int RelayPort = 25;

    /// <inheritdoc/>
    public static string Section => "Mail";

    /// <summary>Whether mail is sent. If false, it stays in the queue. Default: true.</summary>
    [AlternativeNames("MAIL_ENABLED")]
    public bool Enabled { get; set; } = true;

    /// <summary>The host name or IP address of the mail server. Default: none.</summary>
    [AlternativeNames("MAIL_HOST"), NotSecret]
    public string? Host { get; set; }

    /// <summary>The port of the mail server. Default: 587 for starttls, 465 for tls, 25 for none.</summary>
    [AlternativeNames("MAIL_PORT")]
    [Range(1, 65535, ErrorMessage = "{0} must be a port, {1} to {2}")]
    public int? Port { get; set; }

    /// <summary>
    /// The encryption: starttls (mandatory STARTTLS), tls (implicit TLS) or none. Default: derived from Mail:UseTls.
    /// </summary>
    public MailSecurity? Security { get; set; }

    /// <summary>Whether to encrypt, with implicit TLS on port 465 and STARTTLS on others. Default: true.</summary>
    [AlternativeNames("MAIL_USE_TLS")]
    public bool? UseTls { get; set; }

    /// <summary>The user name, if the mail server requires authentication. Default: none.</summary>
    [AlternativeNames("Mail:Username", "MAIL_USERNAME")]
    public string? User { get; set; }

    /// <summary>The password for Mail:User. Default: none.</summary>
    [AlternativeNames("MAIL_PASSWORD")]
    public string? Password { get; set; }

    /// <summary>The OAuth token endpoint, to sign in to the SMTP server without a password. Default: none.</summary>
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
    /// A PEM file with the certificate authority of the mail server, if the system does not trust it. Default: none.
    /// </summary>
    [NotSecret]
    public string? Authority { get; set; }

    /// <summary>
    /// The default sender, such as <c>counter@example.org</c> or <c>The counter &lt;counter@example.org&gt;</c>.
    /// Required if Mail:Host is set. Default: none.
    /// </summary>
    [AlternativeNames("MAIL_FROM"), NotSecret]
    public string? From { get; set; }

    /// <summary>A folder with mail templates that override the built-in ones. Default: none.</summary>
    [NotSecret]
    public string? Templates { get; set; }

    /// <summary>The timeout for each response from the mail server. Default: 00:00:30.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:10:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The most emails that all processes together send per hour, evenly spaced. Default: 1,800 for Microsoft 365, and
    /// otherwise no limit.
    /// </summary>
    [Range(1, HighestRate, ErrorMessage = "{0} must be {1} to {2}")]
    public int? MaxPerHour { get; set; }

    /// <summary>
    /// The most emails in any 24 hours. Mailings leave a fifth of them to urgent emails. Default: the limit of Microsoft
    /// 365 or Gmail, and otherwise no limit.
    /// </summary>
    [Range(1, HighestRate, ErrorMessage = "{0} must be {1} to {2}")]
    public int? MaxPerDay { get; set; }

    public bool IsSendingEnabled => Enabled && Host is not null;

    public MailSecurity EffectiveSecurity =>
        Security
        ?? (UseTls, Port) switch
        {
            (false, _) => MailSecurity.None,
            (_, SubmissionTlsPort) => MailSecurity.Tls,
            _ => MailSecurity.StartTls,
        };

    public int EffectivePort =>
        Port
        ?? EffectiveSecurity switch
        {
            MailSecurity.Tls => SubmissionTlsPort,
            MailSecurity.StartTls => SubmissionPort,
            _ => RelayPort,
        };

    /// <summary>Returns whether a host is this machine, to which a password may be sent unencrypted.</summary>
    public static bool IsLoopback(string? host) => host is "localhost" or "127.0.0.1" or "::1";

    /// <summary>Returns the limits in effect: those that are set, or else those of the provider.</summary>
    public MailLimits GetLimits()
    {
        var provider = MailLimits.OfProvider(Host, User);
        return new(MaxPerHour ?? provider.PerHour, MaxPerDay ?? provider.PerDay);
    }

    /// <summary>Returns the application that signs in with OAuth, or null if OAuth is not used.</summary>
    public OAuthClient? GetOAuthClient() =>
        OAuthClient.Create(Section, OAuthTokenUrl, OAuthClientId, OAuthClientSecret, OAuthScope);

    /// <inheritdoc/>
    public IEnumerable<string> Validate()
    {
        if (Host is not null && Uri.CheckHostName(Host) is UriHostNameType.Unknown)
        {
            yield return $"Mail:Host is '{Host}', which is not a valid host name or IP address.";
        }

        if (Host is not null && From is null)
        {
            yield return "Mail:From is missing: it is required when Mail:Host is set.";
        }

        if (From is not null && !MailAddresses.IsValid(From))
        {
            yield return $"Mail:From is '{From}', which is not a valid email address.";
        }

        foreach (var problem in OAuthClient.Validate(Section, OAuthTokenUrl, OAuthClientId, OAuthClientSecret))
        {
            yield return problem;
        }

        if (OAuthClientId is not null && (User is null || Password is not null))
        {
            yield return "With Mail:OAuthClientId, set Mail:User to the mailbox that sends, and remove Mail:Password.";
        }

        if (OAuthClientId is null && (User is null) != (Password is null))
        {
            var missing = User is null ? "User" : "Password";
            yield return $"Mail:{missing} is missing: set both Mail:User and Mail:Password, or neither.";
        }

        if (Authority is not null && !File.Exists(Authority))
        {
            yield return $"Mail:Authority is '{Authority}', but there is no such file.";
        }

        if (Security is { } security && UseTls is { } useTls && useTls == (security is MailSecurity.None))
        {
            yield return "Mail:Security and Mail:UseTls contradict each other: remove one of them.";
        }

        if (User is not null && EffectiveSecurity is MailSecurity.None && !IsLoopback(Host))
        {
            yield return "Mail:Security is none or Mail:UseTls is false, so the password would be sent unencrypted: "
                + "use starttls or tls.";
        }

        if (Templates is not null && !Directory.Exists(Templates))
        {
            yield return $"Mail:Templates is '{Templates}', but there is no such folder.";
        }
    }
}
