using Microsoft.Extensions.Configuration;

namespace Actors.Permits;

/// <summary>
/// The settings for permits. The upper-case setting names are those of work-in-france, the system that
/// Actors replaces.
/// </summary>
public sealed class PermitOptions : ISettings
{
    public static string Section => "Permits";

    /// <summary>
    /// The URL of the Kinto collections that dossiers are fetched from, such as
    /// <c>…/v1/buckets/ds_collector/collections</c>. Default: none, so the source from the console applies.
    /// </summary>
    [ConfigurationKeyName("DS_API"), NotSecret, HttpsByDefault]
    public Uri? Source { get; set; }

    /// <summary>The Kinto user name. Default: none.</summary>
    [ConfigurationKeyName("DS_API_LOGIN")]
    public string? SourceLogin { get; set; }

    /// <summary>The Kinto password. Default: none.</summary>
    [ConfigurationKeyName("DS_API_PASSWORD")]
    public string? SourcePassword { get; set; }

    /// <summary>The path segment after <c>/api/</c> in work-in-france's staff routes. Default: 20190501.</summary>
    [ConfigurationKeyName("API_PREFIX")]
    [
        RegularExpression("[A-Za-z0-9_-]{1,64}", ErrorMessage = "{0} must be 1 to 64 of A-Z, a-z, 0-9, - and _"),
        NotSecret
    ]
    public string Prefix { get; set; } = "20190501";

    /// <summary>Whether dossiers are fetched on the VALIDITY_CHECK_CRON schedule. Default: true.</summary>
    [ConfigurationKeyName("VALIDITY_CHECK_ENABLE")]
    public bool ChecksEnabled { get; set; } = true;

    /// <summary>When dossiers are fetched from their source. Default: every hour.</summary>
    [ConfigurationKeyName("VALIDITY_CHECK_CRON"), Cron, NotSecret]
    public string ChecksCron { get; set; } = "0 0 * * * *";

    /// <summary>When expired permits are removed from the public check. Default: daily at 1:00.</summary>
    [ConfigurationKeyName("VALIDITY_CHECK_CLEANER_CRON"), Cron, NotSecret]
    public string CleaningCron { get; set; } = "0 0 1 * * *";

    /// <summary>
    /// When the previous month's reports are computed and emailed. Default: on the first of the month at 8:00.
    /// </summary>
    [ConfigurationKeyName("MONTHLY_REPORT_CRON"), Cron, NotSecret]
    public string ReportsCron { get; set; } = "0 0 8 1 * *";

    /// <summary>
    /// When the alerts of all dossiers are re-evaluated. Independently of this, a dossier is evaluated as soon as it
    /// becomes overdue. Default: daily at 4:00.
    /// </summary>
    [ConfigurationKeyName("ALERT_CRON"), Cron, NotSecret]
    public string AlertsCron { get; set; } = "0 0 4 * * *";

    /// <summary>When pending alert emails are sent. Default: daily at 6:30.</summary>
    [ConfigurationKeyName("ALERT_EMAIL_CRON"), Cron, NotSecret]
    public string AlertMailsCron { get; set; } = "0 30 6 * * *";

    /// <summary>When the weekly figures are emailed. Default: on Mondays at 7:00.</summary>
    [ConfigurationKeyName("DASHBOARD_CRON"), Cron, NotSecret]
    public string DashboardCron { get; set; } = "0 0 7 * * 1";

    /// <summary>
    /// The comma-separated recipients of the monthly reports. It overrides the console. Default: none.
    /// </summary>
    [ConfigurationKeyName("MONTHLY_REPORT_EMAIL_RECIPIENT")]
    [AlternativeNames("Permits:MONTHLY_REPORT_EMAIL_RECEPIENT", "MONTHLY_REPORT_EMAIL_RECEPIENT"), NotSecret]
    public string? ReportRecipient { get; set; }

    /// <summary>
    /// The comma-separated recipients of the weekly figures. It overrides the console. Default: the recipients of the
    /// monthly reports.
    /// </summary>
    [ConfigurationKeyName("DASHBOARD_EMAIL_RECIPIENT"), NotSecret]
    public string? DashboardRecipient { get; set; }

    /// <summary>How many days a dossier may be under review before an alert is raised. Default: 7.</summary>
    [Range(1, 365, ErrorMessage = "{0} must be {1} to {2} days")]
    public int MaxReceivedDays { get; set; } = 7;

    /// <summary>How many days a dossier may wait for an instructor before an alert is raised. Default: 7.</summary>
    [Range(1, 365, ErrorMessage = "{0} must be {1} to {2} days")]
    public int MaxInitiatedDays { get; set; } = 7;

    /// <summary>Whether MaxReceivedDays and MaxInitiatedDays count only working days. Default: false.</summary>
    public bool WorkingDays { get; set; }

    /// <summary>
    /// Non-working days in addition to weekends and French public holidays, such as <c>2026-12-24</c>. Default: none.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> Holidays { get; set; } = [];

    /// <summary>
    /// The email domains of staff, including their subdomains. A dossier's own instructors count as staff in any
    /// domain. If set, it overrides the console's domains for the morning email. Default: the present and former
    /// domains of the French labour administration.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> StaffDomains { get; set; } =
    ["direccte.gouv.fr", "dieccte.gouv.fr", "dreets.gouv.fr", "drieets.gouv.fr", "deets.gouv.fr", "travail.gouv.fr"];

    /// <summary>
    /// Automated senders whose messages are ignored, in addition to those of démarche numérique. Default: none.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> SystemSenders { get; set; } = [];

    /// <summary>
    /// How long the log of permit checks is kept. If set, it overrides the period chosen in the console. Default: 90
    /// days.
    /// </summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3650.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan KeepLookups { get; set; } = PermitRetention.Lookups.Default;

    public IEnumerable<string> Validate()
    {
        var invalidHoliday = Holidays.FirstOrDefault(day => !Times.TryParseDate(day, out _));
        if (invalidHoliday is not null)
        {
            yield return $"Permits:Holidays has '{invalidHoliday}', which is not a date such as 2026-12-24.";
        }

        var recipientSettings = new[]
        {
            ("MONTHLY_REPORT_EMAIL_RECIPIENT", ReportRecipient),
            ("DASHBOARD_EMAIL_RECIPIENT", DashboardRecipient),
        };
        foreach (var (name, addresses) in recipientSettings)
        {
            var invalid = MailAddresses.Split(addresses).FirstOrDefault(address => !MailAddresses.IsValid(address));
            if (invalid is not null)
            {
                yield return $"Permits:{name} has '{invalid}', which is not a valid email address. "
                    + "Separate multiple addresses with commas.";
            }
        }
    }
}
