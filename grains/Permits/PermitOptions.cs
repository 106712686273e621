using Cronos;
using Microsoft.Extensions.Configuration;

namespace Actors.Permits;

/// <summary>How the back office of permits behaves; settings in capitals have the names of seed 002.</summary>
internal sealed class PermitOptions : ISettings
{
    public static string Section => "Permits";

    /// <summary>Where dossiers come from: the collections of a Kinto bucket, <c>…/v1/buckets/ds_collector/collections</c>. Default: none, they are put in.</summary>
    [ConfigurationKeyName("DS_API"), NotSecret]
    public Uri? Source { get; set; }

    /// <summary>The user there. Default: none.</summary>
    [ConfigurationKeyName("DS_API_LOGIN")]
    public string? SourceLogin { get; set; }

    /// <summary>His password. Default: none.</summary>
    [ConfigurationKeyName("DS_API_PASSWORD")]
    public string? SourcePassword { get; set; }

    /// <summary>The part of the staff's addresses after <c>/api/</c>. Default: 20190501.</summary>
    [ConfigurationKeyName("API_PREFIX")]
    [
        RegularExpression("[A-Za-z0-9_-]{1,64}", ErrorMessage = "{0} must be 1 to 64 of A-Z, a-z, 0-9, - and _"),
        NotSecret
    ]
    public string Prefix { get; set; } = "20190501";

    /// <summary>Whether dossiers are fetched for the checks of permits. Default: true.</summary>
    [ConfigurationKeyName("VALIDITY_CHECK_ENABLE")]
    public bool ChecksEnabled { get; set; } = true;

    /// <summary>When dossiers are fetched. Default: every hour.</summary>
    [ConfigurationKeyName("VALIDITY_CHECK_CRON"), NotSecret]
    public string ChecksCron { get; set; } = "0 0 * * * *";

    /// <summary>When permits that are over are deleted from what the public may check. Default: at 1:00.</summary>
    [ConfigurationKeyName("VALIDITY_CHECK_CLEANER_CRON"), NotSecret]
    public string CleaningCron { get; set; } = "0 0 1 * * *";

    /// <summary>When the reports of the last month are made and mailed. Default: on the first at 8:00.</summary>
    [ConfigurationKeyName("MONTHLY_REPORT_CRON"), NotSecret]
    public string ReportsCron { get; set; } = "0 0 8 1 * *";

    /// <summary>When all dossiers are looked at for alerts, though each is looked at in its own time as well. Default: at 4:00.</summary>
    [ConfigurationKeyName("ALERT_CRON"), NotSecret]
    public string AlertsCron { get; set; } = "0 0 4 * * *";

    /// <summary>When alerts are mailed. Default: at 6:30.</summary>
    [ConfigurationKeyName("ALERT_EMAIL_CRON"), NotSecret]
    public string AlertMailsCron { get; set; } = "0 30 6 * * *";

    /// <summary>When the dashboard is mailed. Default: on Mondays at 7:00.</summary>
    [ConfigurationKeyName("DASHBOARD_CRON"), NotSecret]
    public string DashboardCron { get; set; } = "0 0 7 * * 1";

    /// <summary>Who gets the monthly reports, and the dashboard where nobody else is set. Default: nobody.</summary>
    [ConfigurationKeyName("MONTHLY_REPORT_EMAIL_RECIPIENT")]
    [AlsoNamed("Permits:MONTHLY_REPORT_EMAIL_RECEPIENT", "MONTHLY_REPORT_EMAIL_RECEPIENT"), NotSecret]
    public string? ReportRecipient { get; set; }

    /// <summary>Who gets the dashboard. Default: who gets the reports.</summary>
    [ConfigurationKeyName("DASHBOARD_EMAIL_RECIPIENT"), NotSecret]
    public string? DashboardRecipient { get; set; }

    /// <summary>How many days an instructor may have a dossier before there is an alert. Default: 7.</summary>
    [Range(1, 365, ErrorMessage = "{0} must be {1} to {2} days")]
    public int MaxReceivedDays { get; set; } = 7;

    /// <summary>How many days a dossier may wait for an instructor before there is an alert. Default: 7.</summary>
    [Range(1, 365, ErrorMessage = "{0} must be {1} to {2} days")]
    public int MaxInitiatedDays { get; set; } = 7;

    /// <summary>Whether only working days count for these. Default: false.</summary>
    public bool WorkingDays { get; set; }

    /// <summary>More days on which nobody works, besides weekends and France's public holidays, such as <c>2026-12-24</c>. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Holidays { get; set; } = [];

    /// <summary>
    /// Ends of the instructors' mail addresses: what others write are the applicant's messages.
    /// Default: direccte.gouv.fr, and dreets.gouv.fr, as these offices are called since 2021.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> StaffDomains { get; set; } = ["direccte.gouv.fr", "dreets.gouv.fr"];

    /// <summary>Addresses whose messages are nobody's, since a program writes them. Default: contact@demarches-simplifiees.fr.</summary>
    [NotSecret]
    public IReadOnlyList<string> SystemSenders { get; set; } = ["contact@demarches-simplifiees.fr"];

    /// <summary>How often dossiers that are due and schedules are looked for. Default: 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:01:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan SweepInterval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How many dossiers are worked on at the same time. Default: 64.</summary>
    [Range(1, 1_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int FanOut { get; set; } = 64;

    /// <summary>How long it is kept who checked a permit. Default: 90 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3650.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan KeepLookups { get; set; } = TimeSpan.FromDays(90);

    public string? DashboardTo => DashboardRecipient ?? ReportRecipient;

    public IEnumerable<string> Problems()
    {
        foreach (
            var property in typeof(PermitOptions)
                .GetProperties()
                .Where(property => property.Name.EndsWith("Cron", StringComparison.Ordinal))
        )
        {
            if (
                property.GetValue(this) is string cron and not PermitJobs.Never
                && !CronExpression.TryParse(cron, CronFormat.IncludeSeconds, out _)
            )
            {
                var name = property
                    .GetCustomAttributes(inherit: false)
                    .OfType<ConfigurationKeyNameAttribute>()
                    .First()
                    .Name;
                yield return $"Permits:{name} is '{cron}', which is no schedule: seconds, minutes, hours, days, months and days of the week, such as 0 30 6 * * *; or - for never.";
            }
        }

        if (
            Holidays.FirstOrDefault(day =>
                !DateOnly.TryParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out _)
            ) is
            { } holiday
        )
        {
            yield return $"Permits:Holidays has '{holiday}', which is no day such as 2026-12-24.";
        }

        foreach (
            var (name, addresses) in new[]
            {
                ("MONTHLY_REPORT_EMAIL_RECIPIENT", ReportRecipient),
                ("DASHBOARD_EMAIL_RECIPIENT", DashboardRecipient),
            }
        )
        {
            if (MailAddresses.Split(addresses).FirstOrDefault(address => !MailAddresses.IsValid(address)) is { } wrong)
            {
                yield return $"Permits:{name} has '{wrong}', which is no mail address; several are written with commas between them.";
            }
        }
    }
}
