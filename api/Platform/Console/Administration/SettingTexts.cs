namespace Actors.Api.StaffConsole.Administration;

/// <summary>The labels and explanations of the platform's settings, by topic.</summary>
internal static class SettingTexts
{
    private static readonly LocalizableText s_clusterOnly = Translatable("Only for installations on several servers.");

    private static readonly LocalizableText s_publicLink = Translatable("The web address that public pages link to.");

    private static readonly LocalizableText s_rateLimit = Translatable(
        "Further requests are refused for a few minutes."
    );

    private static readonly SettingTopic[] s_general =
    [
        new(
            Translatable("Organisation"),
            Translatable(
                "These settings override the Organisation and Modules tabs. Values entered there are not listed here."
            ),
            [
                new(
                    "Organisation:Name",
                    Translatable("Organisation name"),
                    Translatable("Shown on every page, email and PDF.")
                ),
                new(
                    "Organisation:Colour",
                    Translatable("Brand colour"),
                    Translatable("The colour of buttons, links and headers.")
                ),
                new("Organisation:LegalNoticeUrl", Translatable("Legal notice"), s_publicLink),
                new("Public:PrivacyUrl", Translatable("Privacy policy"), s_publicLink),
                new("Organisation:AccessibilityUrl", Translatable("Accessibility statement"), s_publicLink),
                new("Organisation:ContactUrl", Translatable("Contact page"), s_publicLink),
                new("Organisation:ContactEmail", Translatable("Contact email")),
                new("Organisation:Phone", Translatable("Phone number")),
                new("Organisation:Address", Translatable("Postal address")),
                new(
                    "Organisation:MemberNumberLabel",
                    Translatable("Your word for the member number"),
                    Translatable("For example, “Library card number”.")
                ),
                new(
                    "Organisation:EmbeddingSites",
                    Translatable("Websites that may embed sign-up forms"),
                    Translatable("Enter only websites that you trust, separated by spaces.")
                ),
                new(
                    "Organisation:OfferedLanguages",
                    Translatable("Languages for the public"),
                    Translatable("Language codes, separated by spaces. The default language is always offered.")
                ),
                new(
                    "Organisation:DisabledModules",
                    Translatable("Modules that stay off"),
                    Translatable("They cannot be switched on in the console.")
                ),
            ]
        ),
        new(
            Translatable("Address, language and time"),
            Translatable("How links, dates and emails are written."),
            [
                new(
                    "Public:Url",
                    Translatable("Public address"),
                    Translatable(
                        "Links in emails and QR codes start with it. Without it, the address in the browser is used."
                    )
                ),
                new(
                    "Public:TimeZone",
                    Translatable("Time zone"),
                    Translatable("If set, it overrides the time zone on the Organisation tab.")
                ),
                new(
                    "Public:Language",
                    Translatable("Default language"),
                    Translatable("If set, it overrides the language on the Organisation tab."),
                    Unit: SettingUnit.Language
                ),
            ]
        ),
        new(
            Translatable("Outgoing email"),
            Translatable("A mail server set here overrides the Email tab. Values entered there are not listed here."),
            [
                new(
                    "Mail:Enabled",
                    Translatable("Send emails"),
                    Translatable("While this is off, emails wait in the queue.")
                ),
                new(
                    "Mail:Host",
                    Translatable("Mail server"),
                    Translatable("Without it, the server on the Email tab is used.")
                ),
                new("Mail:Port", Translatable("Port"), SettingExplanations.MailPort),
                new(
                    "Mail:Security",
                    Translatable("Encryption"),
                    Translatable("Protects emails on their way to the mail server.")
                ),
                new(
                    "Mail:UseTls",
                    Translatable("Encrypt the connection"),
                    Translatable("An older way to choose the encryption.")
                ),
                new("Mail:User", Translatable("User name"), SettingExplanations.MailAccount),
                new("Mail:Password", Translatable("Password"), SettingExplanations.MailAccount),
                new("Mail:OAuthTokenUrl", Translatable("OAuth token address"), SettingExplanations.MailOAuth),
                new("Mail:OAuthClientId", Translatable("OAuth application ID"), SettingExplanations.MailOAuth),
                new("Mail:OAuthClientSecret", Translatable("OAuth application secret"), SettingExplanations.MailOAuth),
                new("Mail:OAuthScope", Translatable("OAuth scope"), SettingExplanations.MailOAuth),
                new("Mail:From", Translatable("Sender"), Translatable("The name and address that recipients see.")),
                new(
                    "Mail:Authority",
                    Translatable("Certificate authority file"),
                    Translatable("Needed only if the mail server has a private certificate.")
                ),
                new(
                    "Mail:Templates",
                    Translatable("Folder of custom email templates"),
                    Translatable("Its files replace the standard wording of emails.")
                ),
                new(
                    "Mail:MaxPerHour",
                    Translatable("Emails per hour"),
                    Translatable("Emails are spaced evenly to stay within your provider’s limit.")
                ),
                new(
                    "Mail:MaxPerDay",
                    Translatable("Emails per day"),
                    Translatable("Mailings leave a fifth of them to urgent emails, such as confirmation codes.")
                ),
                new(
                    "Mail:Timeout",
                    Translatable("Wait for the mail server"),
                    Translatable("After this time, the email is tried again later.")
                ),
            ]
        ),
        new(
            Translatable("Staff sign-in"),
            Translatable("How your team signs in to this console."),
            [
                new(
                    "Accounts:Enabled",
                    Translatable("Staff accounts"),
                    Translatable("Staff can be invited, and sign in with a password or a passkey.")
                ),
                new("Sessions:IdleTimeout", Translatable("Sign out when inactive for")),
                new(
                    "Admin:Token",
                    Translatable("First administrator’s API key"),
                    Translatable("Without it, a key is generated at the first start.")
                ),
                new(
                    "Oidc:Enabled",
                    Translatable("Allow single sign-on"),
                    Translatable("Applies once an identity provider is set.")
                ),
                new(
                    "Oidc:Authority",
                    Translatable("Identity provider"),
                    Translatable("The OpenID Connect service of your organisation.")
                ),
                new(
                    "Oidc:ClientId",
                    Translatable("Client ID at the provider"),
                    Translatable("The name under which the identity provider knows this console.")
                ),
                new(
                    "Oidc:ClientSecret",
                    Translatable("Client secret at the provider"),
                    Translatable("This console’s password at the identity provider.")
                ),
                new(
                    "Oidc:Scopes",
                    Translatable("Extra information to request"),
                    Translatable("For example, the user’s groups.")
                ),
                new(
                    "Oidc:RoleClaim",
                    Translatable("Field that lists a user’s groups"),
                    Translatable("The identity provider sends it at each sign-in.")
                ),
                new(
                    "Oidc:Roles",
                    Translatable("Roles given to each group"),
                    Translatable("Users outside these groups cannot sign in.")
                ),
                new(
                    "Oidc:ReturnAfterSignOut",
                    Translatable("Return here after signing out"),
                    Translatable("Otherwise, users stay on the identity provider’s page.")
                ),
            ]
        ),
        new(
            Translatable("Storage and backups"),
            Translatable("Where data is kept and how it is protected."),
            [
                new(
                    "Data:Path",
                    Translatable("Data folder"),
                    Translatable("Holds the database, uploaded files and keys.")
                ),
                new(
                    "Audit:Retention",
                    Translatable("Keep the audit log for"),
                    Translatable("Older entries are deleted.")
                ),
                new(
                    "Backup:Automatic",
                    Translatable("Automatic backups"),
                    Translatable("Actors makes a backup every night and before an upgrade.")
                ),
                new(
                    "Backup:Folder",
                    Translatable("Backup folder"),
                    Translatable(
                        "Choose another disk. Without it, the embedded database is backed up to the data folder, and PostgreSQL is not backed up."
                    )
                ),
                new(
                    "Backup:WorkFolder",
                    Translatable("Working folder for backups"),
                    Translatable(
                        "With PostgreSQL, a backup or restore keeps a temporary copy here. By default, it uses the data folder."
                    )
                ),
                new(
                    "Backup:Passphrase",
                    Translatable("Backup passphrase"),
                    Translatable(
                        "Without it, stored backups are not encrypted, and each download asks for a passphrase."
                    )
                ),
                new(
                    "Secrets:Key",
                    Translatable("Passphrase for stored secrets"),
                    Translatable("Encrypts the keys and passwords in the database.")
                ),
                new(
                    "Secrets:PreviousKey",
                    Translatable("Previous passphrase"),
                    Translatable("Needed only while the passphrase is being changed.")
                ),
            ]
        ),
    ];

    private static readonly SettingTopic[] s_technical =
    [
        new(
            Translatable("Other software"),
            Translatable("Webhooks, other websites and monitoring."),
            [
                new(
                    "Webhooks:Retention",
                    Translatable("Keep webhook deliveries for"),
                    Translatable("A webhook tells other software what happens here, such as a check-in.")
                ),
                new(
                    "Webhooks:InternalHosts",
                    Translatable("Internal servers that webhooks and ticket shop connections may call"),
                    Translatable("Without it, they can call only public addresses.")
                ),
                new(
                    "Outbound:Proxy",
                    Translatable("Outbound proxy"),
                    Translatable("Used to reach the internet. Without it, the standard environment variables apply.")
                ),
                new(
                    "Outbound:Bypass",
                    Translatable("Addresses reached without the proxy"),
                    Translatable("Usually the domains of your own network.")
                ),
                new(
                    "Outbound:Authority",
                    Translatable("Additional certificate authorities"),
                    Translatable("Needed if your network issues its own certificates.")
                ),
                new(
                    "Cors:Origins",
                    Translatable("Websites that may call the API"),
                    Translatable("Needed only if another website’s pages use this service directly.")
                ),
                new(
                    "Prometheus:Listen",
                    Translatable("Address for Prometheus metrics"),
                    Translatable("Where your IT team’s monitoring tool reads load and error figures.")
                ),
                new(
                    "Otlp:Endpoint",
                    Translatable("OpenTelemetry collector"),
                    Translatable("Without it, no traces or metrics are sent.")
                ),
                new(
                    "Otlp:Protocol",
                    Translatable("Collector protocol"),
                    Translatable("The format in which monitoring data is sent.")
                ),
                new(
                    "Otlp:Headers",
                    Translatable("Headers for the collector"),
                    Translatable("Usually the key that the monitoring service asks for.")
                ),
                new(
                    "Otlp:TraceRatio",
                    Translatable("Share of requests that are traced"),
                    Translatable("A trace records the steps of a request, to help find what is slow."),
                    Unit: SettingUnit.Fraction
                ),
            ]
        ),
        new(
            Translatable("Protection against abuse"),
            Translatable("Limits for each user, API key or IP address."),
            [
                new("Limits:Misses", Translatable("Wrong guesses of a key or link"), SettingExplanations.Blocking),
                new("Limits:Exports", Translatable("Exports in ten minutes"), s_rateLimit),
                new("Limits:Mailings", Translatable("Requests for ticket emails in ten minutes"), s_rateLimit),
                new(
                    "Limits:Reads",
                    Translatable("API reads in ten minutes"),
                    Translatable("Without it, there is no limit.")
                ),
                new(
                    "Limits:BodyBytes",
                    Translatable("Largest request"),
                    Translatable("Uploads and imports have their own limits."),
                    Unit: SettingUnit.Bytes
                ),
            ]
        ),
        new(
            Translatable("Network and servers"),
            Translatable("Technical settings for your IT team."),
            [
                new(
                    "Limits:SlowAfter",
                    Translatable("Duration of a slow request"),
                    Translatable("Requests that take longer appear in the log and on the status page.")
                ),
                new(
                    "Urls",
                    Translatable("Addresses to listen on"),
                    Translatable("Where this server accepts connections from browsers.")
                ),
                new("Http_Ports", Translatable("HTTP ports"), Translatable("For unencrypted connections.")),
                new("Https_Ports", Translatable("HTTPS ports"), Translatable("For encrypted connections.")),
                new(
                    "AllowedHosts",
                    Translatable("Accepted host names"),
                    Translatable("Requests for any other site name are refused.")
                ),
                new(
                    "Https:Enabled",
                    Translatable("HTTPS with a generated certificate"),
                    Translatable("Lets phones use their camera on a local network.")
                ),
                new("Https:Port", Translatable("HTTPS port"), Translatable("Used with the generated certificate.")),
                new(
                    "Https:Names",
                    Translatable("Extra names in the certificate"),
                    Translatable("Other names or IP addresses by which phones reach this server.")
                ),
                new(
                    "Proxy:Known",
                    Translatable("Trusted proxies"),
                    Translatable("Servers that pass visitors’ requests on and may report their IP address.")
                ),
                new(
                    "Kestrel:*",
                    Translatable("Web server option"),
                    Translatable("Adjusts how this server handles connections.")
                ),
                new(
                    "Logging:*",
                    Translatable("Logging option"),
                    Translatable("Adjusts the server’s technical log, not the audit log.")
                ),
                new(
                    "Environment",
                    Translatable("Environment name"),
                    Translatable("“Production”, except on a developer’s computer.")
                ),
                new(
                    "ConnectionStrings:Actors",
                    Translatable("PostgreSQL database"),
                    Translatable("Without it, the built-in database in the data folder is used.")
                ),
                new("ConnectionStrings:Redis", Translatable("Redis server"), s_clusterOnly),
                new("Cluster:Id", Translatable("Cluster name"), s_clusterOnly),
                new("Cluster:Certificate", Translatable("Cluster certificate file"), s_clusterOnly),
                new("Cluster:Endpoint", Translatable("Address of this silo"), s_clusterOnly),
                new("Cluster:Listen", Translatable("Address that this silo listens on"), s_clusterOnly),
                new("Cluster:Gateway", Translatable("Port for API processes"), s_clusterOnly),
                new("Cluster:HealthPort", Translatable("Port for health checks"), s_clusterOnly),
                new("Cluster:Kubernetes", Translatable("Runs in Kubernetes"), s_clusterOnly),
                new("Cluster:ProbeInterval", Translatable("Time between checks of other silos"), s_clusterOnly),
                new("Cluster:FailureTimeout", Translatable("Time before a silent silo is replaced"), s_clusterOnly),
            ]
        ),
    ];

    /// <summary>Returns the topics of the platform and the modules, in the order of the configuration page.</summary>
    public static IReadOnlyList<SettingTopic> GetTopics(IEnumerable<IApiModule> modules) =>
        [.. s_general, .. modules.SelectMany(module => module.SettingTopics), .. s_technical];
}
