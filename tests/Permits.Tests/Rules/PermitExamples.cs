namespace Actors.Permits.Tests.Rules;

/// <summary>Creates sample alerts and reports.</summary>
internal static class PermitExamples
{
    public static DateTimeOffset SampleTime { get; } = new(2026, 3, 2, 8, 0, 0, TimeSpan.Zero);

    public static DossierGroup ParisDepartment { get; } = new("75", "75 - Paris");

    public static PermitAlert CreateAlert(string key = "1234-567890", AlertCode code = AlertCode.StartMissing) =>
        new()
        {
            Key = key,
            Code = code,
            Group = ParisDepartment,
            OpenedAt = SampleTime,
            Mail = AlertMail.ToSend,
            State = DossierState.Closed,
            ProcessedAt = SampleTime.AddHours(-1),
            Instructors = "ada@direccte.gouv.fr, grace@direccte.gouv.fr",
        };

    public static StoredReport CreateReport(
        ReportCategory? longer = null,
        ReportCategory? shorter = null,
        ReportCategory? refused = null
    ) =>
        new(
            new MonthlyReport(
                ParisDepartment,
                new DateOnly(2026, 2, 1),
                longer ?? CreateReportCount(0),
                shorter ?? CreateReportCount(0),
                refused ?? CreateReportCount(0),
                CreateReportCount(3)
            ),
            Revision: 1,
            SampleTime,
            MailedAt: null
        );

    public static ReportCategory CreateReportCount(
        int dossiers,
        params IEnumerable<(string Nationality, int Count)> nationalities
    ) =>
        new(
            [.. Enumerable.Range(1, dossiers).Select(number => $"1234-{number}")],
            [.. nationalities.Select(item => new NationalityCount(item.Nationality, item.Count))]
        );
}
