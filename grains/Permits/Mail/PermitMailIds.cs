namespace Actors.Permits;

/// <summary>The IDs of the emails about alerts, reports and permits, which name what each is about.</summary>
/// <remarks>A key or a department can contain hyphens, so an ID is read from its end.</remarks>
internal static class PermitMailIds
{
    private const string Alert = "permit-alert-";
    private const string Report = "permit-report-";
    private const string Holder = "permit-holder-";

    public static string GetAlertPrefix(string key, AlertCode code) => $"{Alert}{key}-{(int)code}-";

    /// <summary>Returns the start of the IDs of the emails with any revision of a report.</summary>
    public static string GetReportPrefix(MonthlyReport report) => $"{Report}{report.Group.Id}-{report.Month:yyyy-MM}-";

    public static string GetHolderPrefix(string key) => $"{Holder}{key}/";

    public static string ForHolder(string key, Guid historyEntry) => $"{GetHolderPrefix(key)}{historyEntry:N}";

    public static string ForAlert(string key, PermitAlert alert) =>
        $"{GetAlertPrefix(key, alert.Code)}{alert.OpenedAt.ToUnixTimeMilliseconds()}";

    public static string ForReport(StoredReport report) => $"{GetReportPrefix(report.Report)}{report.Revision}";

    /// <param name="revision">A number that grows with each revision of a department's report.</param>
    public static string ForTotalReport(DateOnly month, int revision) => $"permit-total-{month:yyyy-MM}-{revision}";

    public static string ForCorrection(ReportCorrection correction) => $"permit-correction-{correction.Day:O}";

    public static string ForDashboard(FigurePeriod week) => $"permit-dashboard-{week.From:O}-{week.To:O}";

    /// <summary>Returns the dossier and the alert that an email is about, or null for any other email.</summary>
    public static (string Key, AlertCode Code)? FindAlert(string mailId) =>
        Split(mailId, Alert, '-') is [.. var key, var code, _]
            ? (string.Join('-', key), (AlertCode)ParseNumber(code))
            : null;

    /// <summary>Returns the report that an email has, or null for any other email.</summary>
    public static ReportKey? FindReport(string mailId) =>
        Split(mailId, Report, '-') is [.. var group, var year, var month, _]
            ? new ReportKey(string.Join('-', group), new DateOnly(ParseNumber(year), ParseNumber(month), day: 1))
            : null;

    /// <summary>Returns the permit and the entry in its history of an email by staff, or null for any other email.</summary>
    public static (string Key, Guid EntryId)? FindHolderMail(string mailId) =>
        Split(mailId, Holder, '/') is [.. var key, var entry]
            ? (string.Join('/', key), Guid.ParseExact(entry, "N"))
            : null;

    private static string[] Split(string mailId, string prefix, char separator) =>
        mailId.StartsWith(prefix, StringComparison.Ordinal) ? mailId[prefix.Length..].Split(separator) : [];

    private static int ParseNumber(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
