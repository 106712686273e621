namespace Actors.Permits;

/// <summary>Example data for mail previews.</summary>
internal static class PermitMailExamples
{
    private static readonly DossierGroup s_paris = new("75", "75 - Paris");
    private static readonly DateOnly s_startDate = new(2026, 3, 1);

    public static Overview Month { get; } =
        CreateOverview(FigurePeriod.OfMonth(s_startDate)) with
        {
            Department = s_paris,
            Departments = [],
        };

    public static Overview Week { get; } = CreateOverview(new(s_startDate, s_startDate.AddDays(6)));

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

    private static Overview CreateOverview(FigurePeriod period)
    {
        var none = new Figures(period.From, period.To) { OpenAlerts = 0 };
        var current = none with
        {
            Submitted = 71,
            Accepted = 54,
            Refused = 6,
            Dismissed = 3,
            BacklogByAge = [41, 22, 5, 1],
            MedianDays = 4.5,
            NinetiethDays = 11,
            OpenAlerts = 7,
        };
        var previous = current with { Submitted = 64, Accepted = 58, BacklogByAge = [37, 20, 4, 0], MedianDays = 5 };
        return new(period, current, previous)
        {
            HasDossiers = true,
            Departments =
            [
                new(new DossierGroup("2A", "2A - Corse-du-Sud"), Initiated: 0, Received: 0, OpenAlerts: 0, none, none),
                new(s_paris, Initiated: 41, Received: 28, OpenAlerts: 7, current, previous),
            ],
        };
    }
}
