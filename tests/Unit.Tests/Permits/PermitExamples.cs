namespace Actors.Unit.Tests.Permits;

/// <summary>Creates sample alerts and reports.</summary>
internal static class PermitExamples
{
    public static DateTimeOffset Time { get; } = new(2026, 3, 2, 8, 0, 0, TimeSpan.Zero);

    public static DossierGroup Paris { get; } = new("75", "75 - Paris");

    public static PermitAlert CreateAlert(string key = "1234-567890", AlertCode code = AlertCode.StartMissing) =>
        new()
        {
            Key = key,
            Code = code,
            Group = Paris,
            OpenedAt = Time,
            Mail = AlertMail.ToSend,
            State = DossierState.Closed,
            ProcessedAt = Time.AddHours(-1),
            Instructors = "ada@direccte.gouv.fr, grace@direccte.gouv.fr",
        };

    public static StoredReport CreateReport(
        ReportCount? longer = null,
        ReportCount? shorter = null,
        ReportCount? refused = null
    ) =>
        new(
            new MonthlyReport(
                Paris,
                new DateOnly(2026, 2, 1),
                longer ?? CreateCount(0),
                shorter ?? CreateCount(0),
                refused ?? CreateCount(0),
                CreateCount(3)
            ),
            Revision: 1,
            Time,
            MailedAt: null
        );

    public static ReportCount CreateCount(
        int dossiers,
        params IEnumerable<(string Nationality, int Count)> nationalities
    ) =>
        new(
            [.. Enumerable.Range(1, dossiers).Select(number => $"1234-{number}")],
            [.. nationalities.Select(item => new NationalityCount(item.Nationality, item.Count))]
        );
}
