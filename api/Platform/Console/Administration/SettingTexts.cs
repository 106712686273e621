namespace Actors.Api.StaffConsole.Administration;

/// <summary>The name and explanation of every setting, by topic. A new setting needs a line here.</summary>
internal static class SettingTexts
{
    private static readonly LocalizableText s_tuning = Translatable(
        "Affects only speed and load. The default suits most installations."
    );

    private static readonly LocalizableText s_blocking = Translatable(
        "Beyond this number in ten minutes, further attempts are blocked for a while."
    );

    private static readonly LocalizableText s_retention = Translatable("Overrides the period on the Retention page.");

    private static readonly LocalizableText s_clusterOnly = Translatable("Only for installations on several servers.");

    private static readonly LocalizableText s_publicLink = Translatable("The web address that public pages link to.");

    private static readonly LocalizableText s_mailPort = Translatable("Your email provider gives you this number.");

    private static readonly LocalizableText s_mailAccount = Translatable("Used to sign in to the email account.");

    private static readonly LocalizableText s_mailOAuth = Translatable(
        "Used to sign in without a password, as Microsoft 365 requires."
    );

    private static readonly LocalizableText s_storageLimit = Translatable("Beyond this limit, new files are refused.");

    private static readonly LocalizableText s_fileFolder = Translatable(
        "Without it, files are kept in the data folder or the database."
    );

    private static readonly LocalizableText s_terminalCode = Translatable(
        "This code links a phone to the print terminal. It is not a PIN."
    );

    private static readonly LocalizableText s_apiPath = Translatable(
        "Part of the web address that other software calls."
    );

    private static readonly LocalizableText s_serverGroup = Translatable(
        "A new meeting opens on the least busy server of its group."
    );

    private static readonly LocalizableText s_dossierSource = Translatable(
        "Used to sign in to the source of dossiers."
    );

    private static readonly LocalizableText s_rateLimit = Translatable(
        "Further requests are refused for a few minutes."
    );

    public static IReadOnlyList<SettingTopic> Topics { get; } =
    [
        new(
            Translatable("Organisation"),
            Translatable(
                "These settings override the Organisation and Modules tabs. Values entered there are not listed here."
            ),
            Module: null,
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
                    "Organisation:DisabledModules",
                    Translatable("Modules that stay off"),
                    Translatable("They cannot be switched on in the console.")
                ),
            ]
        ),
        new(
            Translatable("Address, language and time"),
            Translatable("How links, dates and emails are written."),
            Module: null,
            [
                new(
                    "Public:Url",
                    Translatable("Public web address"),
                    Translatable(
                        "Links in emails and QR codes start with it. Without it, the address in the browser is used."
                    )
                ),
                new("Public:TimeZone", Translatable("Time zone"), Translatable("For dates, schedules and emails.")),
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
            Module: null,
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
                new("Mail:Port", Translatable("Port"), s_mailPort),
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
                new("Mail:User", Translatable("User name"), s_mailAccount),
                new("Mail:Password", Translatable("Password"), s_mailAccount),
                new("Mail:OAuthTokenUrl", Translatable("OAuth token address"), s_mailOAuth),
                new("Mail:OAuthClientId", Translatable("OAuth application ID"), s_mailOAuth),
                new("Mail:OAuthClientSecret", Translatable("OAuth application secret"), s_mailOAuth),
                new("Mail:OAuthScope", Translatable("OAuth scope"), s_mailOAuth),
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
                    "Mail:Timeout",
                    Translatable("Wait for the mail server"),
                    Translatable("After this time, the email is tried again later.")
                ),
            ]
        ),
        new(
            Translatable("Staff sign-in"),
            Translatable("How your team signs in to this console."),
            Module: null,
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
            Module: null,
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
                    "Backup:Passphrase",
                    Translatable("Backup passphrase"),
                    Translatable("Without it, backups are not encrypted.")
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
        new(
            Translatable("Events and check-in"),
            Translatable("Scanners, tickets and badges."),
            ProductModule.Events,
            [
                new("Tally:LogRetention", Translatable("Keep scans for"), s_retention),
                new(
                    "Tally:MaxWalkInsPerReader",
                    Translatable("Walk-ins per scanner"),
                    Translatable("The most attendees that one scanner can register at the door.")
                ),
                new(
                    "Tally:MaxWalkInMailsPerReader",
                    Translatable("Walk-in emails per scanner"),
                    Translatable("Further walk-ins get no ticket by email.")
                ),
                new(
                    "Tally:MaxPassagesPerMinute",
                    Translatable("Scans per minute before a warning"),
                    Translatable("A faster scanner may have a leaked link.")
                ),
                new(
                    "Tally:MetadataReadsPerMinute",
                    Translatable("Attendee details a scanner may open per minute"),
                    Translatable("Slows down copying the details with a leaked link.")
                ),
                new(
                    "Tally:PassLifetime",
                    Translatable("Linked phones work offline for"),
                    Translatable("Counted from the phone’s last contact with the server.")
                ),
                new(
                    "Wallet:Certificate",
                    Translatable("Wallet certificate file"),
                    Translatable("Without it, tickets offer no Wallet pass.")
                ),
                new(
                    "Wallet:Password",
                    Translatable("Wallet certificate password"),
                    Translatable("Unlocks the Wallet certificate file.")
                ),
                new(
                    "Wallet:Intermediate",
                    Translatable("Apple’s intermediate certificate file"),
                    Translatable("Lets phones check that a Wallet pass is genuine.")
                ),
                new(
                    "Fonts:Folder",
                    Translatable("Folder of extra fonts"),
                    Translatable("For names in scripts that the built-in fonts lack.")
                ),
                new(
                    "Fonts:UseSystemFonts",
                    Translatable("Use the server’s fonts"),
                    Translatable("Needed for Chinese, Japanese and Korean names.")
                ),
                new("Tally:CallTimeout", Translatable("Time allowed to decide a scan"), s_tuning),
            ]
        ),
        new(
            Translatable("Printing"),
            Translatable("Files, quotas, PINs and print terminals."),
            ProductModule.Printing,
            [
                new(
                    "Print:MAX_SIZE",
                    Translatable("Largest file"),
                    Translatable("Larger files are refused."),
                    Unit: SettingUnit.Bytes
                ),
                new("Print:MAX_PAGE_COUNT", Translatable("Most sheets per file"), Translatable("All copies count.")),
                new(
                    "Print:STORAGE_TIME",
                    Translatable("Keep files for"),
                    Translatable("After this time, the file and its PIN are deleted."),
                    Unit: SettingUnit.Hours
                ),
                new(
                    "Print:MonthlySheets",
                    Translatable("Sheets per member and month"),
                    Translatable("Without it, there is no limit. A member’s own limit comes first.")
                ),
                new(
                    "Print:ALLOW_STUDENT_NUMBER",
                    Translatable("A student number is enough to print"),
                    Translatable("Otherwise, a member number is required.")
                ),
                new(
                    "Print:PrinterName",
                    Translatable("Printer name"),
                    Translatable("Shown in print dialogs, notifications and emails.")
                ),
                new("Print:MemberFiles", Translatable("Stored files per member"), s_storageLimit),
                new("Print:MemberBytes", Translatable("Storage per member"), s_storageLimit, Unit: SettingUnit.Bytes),
                new(
                    "Print:AddressFiles",
                    Translatable("Stored files per IP address"),
                    Translatable("A whole building may share one address.")
                ),
                new(
                    "Print:AddressBytes",
                    Translatable("Storage per IP address"),
                    s_storageLimit,
                    Unit: SettingUnit.Bytes
                ),
                new(
                    "Print:SpoolBytes",
                    Translatable("Disk space for unfinished uploads"),
                    Translatable("When it is full, new uploads must be tried again later."),
                    Unit: SettingUnit.Bytes
                ),
                new(
                    "Print:CONTENT_TYPES",
                    Translatable("Accepted file types"),
                    Translatable("Other formats are converted first.")
                ),
                new(
                    "Print:Converter",
                    Translatable("Address of the document converter"),
                    Translatable("Without it, files are converted on this server.")
                ),
                new("Print:STATIC_FOLDER", Translatable("Folder for uploaded files"), s_fileFolder),
                new("Print:STATIC_PATH", Translatable("Folder for uploaded files (older name)"), s_fileFolder),
                new(
                    "Print:PIN_LENGTH",
                    Translatable("Length of a PIN"),
                    Translatable("A longer PIN is harder to guess, but slower to type.")
                ),
                new(
                    "Print:PIN_SYMBOLS",
                    Translatable("Characters in a PIN"),
                    Translatable("New PINs use only these letters and digits.")
                ),
                new("Print:PinMisses", Translatable("Wrong PINs per IP address"), s_blocking),
                new("Print:TerminalPinMisses", Translatable("Wrong PINs per print terminal"), s_blocking),
                new(
                    "Print:TotalPinMisses",
                    Translatable("Wrong PINs from all visitors together"),
                    Translatable("Beyond this number in ten minutes, the surname is asked for too.")
                ),
                new(
                    "Print:TotalTerminalPinMisses",
                    Translatable("Wrong PINs at all print terminals together"),
                    Translatable("Beyond this number in ten minutes, one wrong PIN blocks a print terminal.")
                ),
                new(
                    "Print:QR_TOKEN_TTL",
                    Translatable("A print terminal’s QR code changes every"),
                    Translatable("A photo of the code therefore soon stops working."),
                    Unit: SettingUnit.Seconds
                ),
                new(
                    "Print:QR_TOKEN_DELAY",
                    Translatable("An old QR code still works for"),
                    Translatable("Leaves time to finish if the code changes just after a scan."),
                    Unit: SettingUnit.Seconds
                ),
                new("Print:QR_TOKEN_LENGTH", Translatable("Length of a print terminal’s code"), s_terminalCode),
                new("Print:QR_TOKEN_SYMBOLS", Translatable("Characters in a print terminal’s code"), s_terminalCode),
                new(
                    "Print:QR_TOKEN_PREFIX",
                    Translatable("Link in a print terminal’s QR code"),
                    Translatable("Without it, the QR code opens the print page.")
                ),
                new("Print:Prefix", Translatable("Path of the printing API"), s_apiPath),
            ]
        ),
        new(
            Translatable("Printing by email"),
            Translatable("The mailbox to which members send their documents."),
            ProductModule.Printing,
            [
                new("Mailbox:Address", Translatable("Address for documents")),
                new(
                    "Mailbox:Host",
                    Translatable("IMAP server"),
                    Translatable("Without it, members cannot print by email.")
                ),
                new("Mailbox:Port", Translatable("Port"), s_mailPort),
                new("Mailbox:User", Translatable("User name"), s_mailAccount),
                new("Mailbox:Password", Translatable("Password"), s_mailAccount),
                new("Mailbox:OAuthTokenUrl", Translatable("OAuth token address"), s_mailOAuth),
                new("Mailbox:OAuthClientId", Translatable("OAuth application ID"), s_mailOAuth),
                new("Mailbox:OAuthClientSecret", Translatable("OAuth application secret"), s_mailOAuth),
                new("Mailbox:OAuthScope", Translatable("OAuth scope"), s_mailOAuth),
                new("Mailbox:Interval", Translatable("Check the mailbox every")),
                new(
                    "Mailbox:AuthServId",
                    Translatable("Server that verifies senders"),
                    Translatable("The name that your provider writes in the Authentication-Results header.")
                ),
                new(
                    "Mailbox:Trust",
                    Translatable("When to trust that verification"),
                    Translatable("Depends on your email provider. Guards against forged senders.")
                ),
            ]
        ),
        new(
            Translatable("Video meetings"),
            Translatable("BigBlueButton servers and invitations."),
            ProductModule.Meetings,
            [
                new(
                    "Bbb:Servers",
                    Translatable("BigBlueButton servers"),
                    Translatable("Servers that were added on the Meetings page are not listed here.")
                ),
                new("Bbb:Servers:*:Url", Translatable("Server address")),
                new(
                    "Bbb:Servers:*:Secret",
                    Translatable("Server secret"),
                    Translatable("The password that lets this installation create meetings there.")
                ),
                new(
                    "Bbb:Servers:*:PreviousSecret",
                    Translatable("Previous server secret"),
                    Translatable("Needed only while the secret is being changed.")
                ),
                new(
                    "Bbb:Servers:*:Algorithm",
                    Translatable("Signature method"),
                    Translatable("Must be one that the BigBlueButton server accepts.")
                ),
                new(
                    "Bbb:Servers:*:Weight",
                    Translatable("Share of new meetings"),
                    Translatable("Relative to the other servers. With 0, the server gets no new meetings.")
                ),
                new("Bbb:Pools", Translatable("Server groups"), s_serverGroup),
                new("Bbb:Pools:*", Translatable("Servers in the group"), s_serverGroup),
                new("Bbb:KeepFor", Translatable("Keep unused meetings for"), s_retention),
                new(
                    "Bbb:MaxLinks",
                    Translatable("Personal links per meeting"),
                    Translatable("The most participants who can each have their own link.")
                ),
                new(
                    "Bbb:RemindBefore",
                    Translatable("Reminder before a meeting"),
                    Translatable("How early participants with a personal link are notified.")
                ),
                new(
                    "Bbb:Demo",
                    Translatable("Simulated server for demos"),
                    Translatable("By default, it exists until you configure a real server.")
                ),
                new("Bbb:Timeout", Translatable("Wait for a BigBlueButton server"), s_tuning),
                new("Bbb:PollInterval", Translatable("Check a busy server every"), s_tuning),
                new("Bbb:MoveAfter", Translatable("Move meetings off a failed server after"), s_tuning),
            ]
        ),
        new(
            Translatable("Notifications"),
            Translatable("Delivery to phones and browsers."),
            ProductModule.Notifications,
            [
                new(
                    "Push:Subject",
                    Translatable("Contact for push services"),
                    Translatable("Apple refuses notifications unless this is a public address.")
                ),
                new("Push:KeepNotifications", Translatable("Keep notifications for"), s_retention),
                new("Push:KeepDeliveries", Translatable("Keep delivery records for"), s_retention),
                new(
                    "Push:UserTokenLifetime",
                    Translatable("A link from your portal works for"),
                    Translatable("Users open this link to turn on notifications.")
                ),
                new(
                    "Push:AllowedHosts",
                    Translatable("Allowed push services"),
                    Translatable("Without it, any public service is allowed.")
                ),
                new(
                    "Push:PublicKey",
                    Translatable("Public signing key"),
                    Translatable("Without it, a key pair is generated.")
                ),
                new(
                    "Push:PrivateKey",
                    Translatable("Private signing key"),
                    Translatable("If it changes, every user must turn notifications on again.")
                ),
                new(
                    "Push:Demo",
                    Translatable("Simulated devices for demos"),
                    Translatable("Lets you try notifications without a real phone.")
                ),
                new(
                    "Push:AllowPrivateEndpoints",
                    Translatable("Allow push services on a private network"),
                    Translatable("For tests only.")
                ),
                new("Push:Http2Cleartext", Translatable("Allow unencrypted HTTP/2"), Translatable("For tests only.")),
            ]
        ),
        new(
            Translatable("Permits"),
            Translatable("Dossiers, alerts and reports."),
            ProductModule.Permits,
            [
                new(
                    "Permits:MaxInitiatedDays",
                    Translatable("Alert when a dossier waits longer than"),
                    Translatable("The time until its review starts."),
                    Unit: SettingUnit.Days
                ),
                new(
                    "Permits:MaxReceivedDays",
                    Translatable("Alert when a review takes longer than"),
                    Unit: SettingUnit.Days
                ),
                new(
                    "Permits:WorkingDays",
                    Translatable("Count only working days"),
                    Translatable("Applies to the two alert periods above.")
                ),
                new(
                    "Permits:Holidays",
                    Translatable("Extra non-working days"),
                    Translatable("Weekends and French public holidays are already included.")
                ),
                new(
                    "Permits:StaffDomains",
                    Translatable("Email domains of your staff"),
                    Translatable("Messages from other addresses count as the applicant’s.")
                ),
                new(
                    "Permits:SystemSenders",
                    Translatable("Automatic senders to ignore"),
                    Translatable("Their messages count as neither your staff’s nor the applicant’s.")
                ),
                new("Permits:MONTHLY_REPORT_EMAIL_RECIPIENT", Translatable("Recipients of the monthly reports")),
                new(
                    "Permits:DASHBOARD_EMAIL_RECIPIENT",
                    Translatable("Recipients of the dashboard"),
                    Translatable("Without it, the recipients of the monthly reports get it.")
                ),
                new(
                    "Permits:VALIDITY_CHECK_ENABLE",
                    Translatable("Fetch dossiers automatically"),
                    Translatable("Changed dossiers are copied from the source on a schedule.")
                ),
                new(
                    "Permits:DS_API",
                    Translatable("Source of dossiers"),
                    Translatable("A Kinto store. It replaces the source under Permits › Source and fields.")
                ),
                new("Permits:DS_API_LOGIN", Translatable("User name"), s_dossierSource),
                new("Permits:DS_API_PASSWORD", Translatable("Password"), s_dossierSource),
                new("Permits:VALIDITY_CHECK_CRON", Translatable("When to fetch dossiers"), Unit: SettingUnit.Schedule),
                new(
                    "Permits:VALIDITY_CHECK_CLEANER_CRON",
                    Translatable("When to delete expired permits"),
                    Translatable("Their dossiers are kept."),
                    Unit: SettingUnit.Schedule
                ),
                new(
                    "Permits:ALERT_CRON",
                    Translatable("When to check all dossiers for alerts"),
                    Unit: SettingUnit.Schedule
                ),
                new("Permits:ALERT_EMAIL_CRON", Translatable("When to email alerts"), Unit: SettingUnit.Schedule),
                new(
                    "Permits:MONTHLY_REPORT_CRON",
                    Translatable("When to email the monthly reports"),
                    Unit: SettingUnit.Schedule
                ),
                new(
                    "Permits:DASHBOARD_CRON",
                    Translatable("When to email the dashboard"),
                    Translatable("The dashboard is a summary of the dossiers."),
                    Unit: SettingUnit.Schedule
                ),
                new("Permits:KeepLookups", Translatable("Keep records of permit checks for"), s_retention),
                new("Permits:API_PREFIX", Translatable("Path of the work-in-france API"), s_apiPath),
            ]
        ),
        new(
            Translatable("Other software"),
            Translatable("Webhooks, other websites and monitoring."),
            Module: null,
            [
                new(
                    "Webhooks:Retention",
                    Translatable("Keep webhook deliveries for"),
                    Translatable("A webhook tells other software what happens here, such as a check-in.")
                ),
                new(
                    "Webhooks:InternalHosts",
                    Translatable("Internal servers that webhooks may call"),
                    Translatable("Without it, webhooks can call only public addresses.")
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
            Module: null,
            [
                new("Limits:Misses", Translatable("Wrong guesses of a key or link"), s_blocking),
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
            Module: null,
            [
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
}
