namespace Actors.Permits;

/// <summary>Example data for mail previews.</summary>
internal static class PermitMailExamples
{
    private static readonly DossierGroup s_paris = new("75", "75 - Paris");
    private static readonly DateOnly s_startDate = new(2026, 3, 1);

    public static MonthlyReport Report { get; } =
        new(
            s_paris,
            s_startDate,
            CreateReportCategory(174),
            CreateReportCategory(83),
            CreateReportCategory(12),
            CreateReportCategory(9)
        );

    public static Dashboard Dashboard { get; } =
        new(
            s_startDate,
            s_startDate.AddDays(6),
            [
                new(s_paris, 41, 28, 63, 4.5, 11, 7),
                new(new DossierGroup("2A", "2A - Corse-du-Sud"), 1, 0, 0, MedianDays: null, NinetiethDays: null, 0),
            ]
        );

    /// <summary>Creates a dossier that triggers the given alert.</summary>
    public static Dossier CreateDossier(AlertCode code) =>
        new()
        {
            Key = "1234-567890",
            Group = s_paris,
            State = DossierState.Closed,
            Starts = code is AlertCode.StartMissing ? null : s_startDate,
            Ends = code switch
            {
                AlertCode.EndMissing => null,
                AlertCode.EndBeforeStart => s_startDate.AddMonths(-1),
                _ => s_startDate.AddMonths(14),
            },
        };

    private static ReportCategory CreateReportCategory(int dossiers) =>
        new([.. Enumerable.Range(567_001, dossiers).Select(number => $"1234-{number}")], []);
}
