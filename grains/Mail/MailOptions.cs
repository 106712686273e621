namespace Actors.Mail;

/// <summary>The server that takes our mail. Without a host, mail is queued and waits. Names in capitals are those of seed 002.</summary>
internal sealed class MailOptions : ISettings
{
    private const int SubmissionPort = 587;
    private const int SubmissionTlsPort = 465;
    private const int RelayPort = 25;

    /// <inheritdoc/>
    public static string Section => "Mail";

    /// <summary>Whether mail is sent; otherwise it is queued and waits. Default: true.</summary>
    [AlsoNamed("MAIL_ENABLED")]
    public bool Enabled { get; set; } = true;

    /// <summary>Name or address of the server. Default: none.</summary>
    [AlsoNamed("MAIL_HOST"), NotSecret]
    public string? Host { get; set; }

    /// <summary>Its port. Default: 587 for starttls, 465 for tls, 25 for none.</summary>
    [AlsoNamed("MAIL_PORT")]
    [Range(1, 65535, ErrorMessage = "{0} must be a port, {1} to {2}")]
    public int? Port { get; set; }

    /// <summary>starttls (required, never passed over), tls (from the first byte) or none. Default: as Mail:UseTls says.</summary>
    public MailSecurity? Security { get; set; }

    /// <summary>Whether the connection is encrypted: from the first byte at port 465, by starttls at others. Default: true.</summary>
    [AlsoNamed("MAIL_USE_TLS")]
    public bool? UseTls { get; set; }

    /// <summary>The account, when the server wants one. Default: none.</summary>
    [AlsoNamed("Mail:Username", "MAIL_USERNAME")]
    public string? User { get; set; }

    /// <summary>Its password. Default: none.</summary>
    [AlsoNamed("MAIL_PASSWORD")]
    public string? Password { get; set; }

    /// <summary>A file with the authority (PEM) that signed the server's certificate, when the system does not know it. Default: none.</summary>
    [NotSecret]
    public string? Authority { get; set; }

    /// <summary>Sender of mails that name none, <c>counter@example.org</c> or <c>The counter &lt;counter@example.org&gt;</c>. Default: none; needed with a host.</summary>
    [AlsoNamed("MAIL_FROM"), NotSecret]
    public string? From { get; set; }

    /// <summary>A folder with templates of mails that stand in for those of the program. Default: none.</summary>
    [NotSecret]
    public string? Templates { get; set; }

    /// <summary>The longest wait for one answer of the server. Default: 00:00:30.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:10:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);

    public bool Sends => Enabled && Host is not null;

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

    /// <inheritdoc/>
    public IEnumerable<string> Problems()
    {
        if (Host is not null && Uri.CheckHostName(Host) is UriHostNameType.Unknown)
        {
            yield return $"Mail:Host is '{Host}', which is no name and no address of a machine.";
        }

        if (Host is not null && From is null)
        {
            yield return "Mail:From is missing: with Mail:Host, say who sends.";
        }

        if (From is not null && !MailAddresses.IsValid(From))
        {
            yield return $"Mail:From is '{From}', which is no mail address.";
        }

        if ((User is null) != (Password is null))
        {
            yield return $"Mail:{(User is null ? "User" : "Password")} is missing: Mail:User and Mail:Password go together.";
        }

        if (Authority is not null && !File.Exists(Authority))
        {
            yield return $"Mail:Authority is '{Authority}', but there is no such file.";
        }

        if (Security is { } security && UseTls is { } useTls && useTls == (security is MailSecurity.None))
        {
            yield return "Mail:Security and Mail:UseTls contradict each other: leave one of them out.";
        }

        if (
            User is not null
            && EffectiveSecurity is MailSecurity.None
            && Host is not ("localhost" or "127.0.0.1" or "::1")
        )
        {
            yield return "Mail:Security is none, or Mail:UseTls false, but a password must not cross the network unencrypted: use starttls or tls.";
        }

        foreach (
            var fault in Templates is null ? []
            : Directory.Exists(Templates) ? MailTemplates.Problems(Templates)
            : [$"Mail:Templates is '{Templates}', but there is no such folder."]
        )
        {
            yield return fault;
        }
    }
}

/// <summary>How the connection to the mail server is protected.</summary>
public enum MailSecurity
{
    /// <summary>Plain at first, encrypted before anything is said; a server without it is refused.</summary>
    StartTls,
    Tls,

    /// <summary>Not at all.</summary>
    None,
}
