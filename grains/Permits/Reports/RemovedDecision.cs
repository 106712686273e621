namespace Actors.Permits;

/// <summary>
/// What an erased or expired dossier leaves for its monthly report, as a dimension of
/// <see cref="PermitMeasures.Removed"/>.
/// </summary>
/// <remarks>It counts on the month's first day, because a nationality and a day could identify an applicant.</remarks>
internal static class RemovedDecision
{
    /// <summary>
    /// The shortest permit of "over three months", with its first and last day. It comes from work-in-france.
    /// </summary>
    public const int LongPermitDays = 91;

    private const string Long = "long";
    private const string Short = "short";

    public static DayTotal Create(Dossier dossier, DateOnly decidedOn)
    {
        var days = dossier.Ends?.DayNumber - dossier.Starts?.DayNumber + 1;
        string[] parts =
        [
            dossier.Group.Id,
            ((int)dossier.State).ToString(CultureInfo.InvariantCulture),
            dossier.State is DossierState.Closed && days >= LongPermitDays ? Long : Short,
            ColumnText.Truncate(dossier.Nationality ?? ""),
        ];
        var month = FigurePeriod.OfMonth(decidedOn).From;
        return new(PermitMeasures.Removed, month, string.Join(PermitMeasures.Separator, parts), Amount: 1);
    }

    public static ReportedDossier Parse(string dimension)
    {
        var parts = dimension.Split(PermitMeasures.Separator, count: 4);
        var state = (DossierState)int.Parse(parts[1], CultureInfo.InvariantCulture);
        return new(ReportCategory.RemovedKey, state, IsLong: parts[2] is Long, Nationality: parts[3]);
    }
}
