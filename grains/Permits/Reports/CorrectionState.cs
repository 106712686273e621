namespace Actors.Permits;

/// <summary>What the recipients of the monthly reports know about the last three months.</summary>
/// <param name="Origins">
/// The sources of the dossiers that were counted, or null until they have been read. Figures from other sources are
/// not comparable.
/// </param>
/// <param name="Known">The decisions of the months that were reported.</param>
internal sealed record CorrectionState(string? Origins, ImmutableArray<ReportedDecisions> Known)
{
    public static CorrectionState Initial { get; } = new(Origins: null, []);

    /// <summary>The day of the last correction, or null.</summary>
    public DateOnly? CorrectedOn { get; init; }

    /// <summary>A correction that is counted in <see cref="Known"/>, but whose email may not be queued yet.</summary>
    public ReportCorrection? Unsent { get; init; }

    /// <summary>Returns the state after the reports of some months were emailed.</summary>
    public CorrectionState WithReported(IReadOnlyList<ReportedDecisions> reported)
    {
        var months = reported.Select(report => report.Month).ToHashSet();
        return this with { Known = [.. Known.Where(known => !months.Contains(known.Month)), .. reported] };
    }

    /// <summary>Plans today's correction, unless there was one already or no decisions have changed.</summary>
    /// <param name="current">The decisions of the last three months, as they are now.</param>
    public CorrectionState WithCorrection(IReadOnlyList<ReportedDecisions> current, DateOnly today)
    {
        var months = Known.Select(known => known.Month).ToHashSet();
        var reported = current.Where(report => months.Contains(report.Month)).ToList();
        ImmutableArray<ReportChange> changes =
        [
            .. reported
                .Select(report => new ReportChange(FindKnown(report), report))
                .Where(change => change.Before != change.After),
        ];
        return changes.IsEmpty || CorrectedOn == today || Unsent is not null
            ? this
            : this with
            {
                Known = [.. reported],
                CorrectedOn = today,
                Unsent = new(today, changes),
            };
    }

    /// <summary>A department that had no report in a reported month is known to have had no decisions.</summary>
    private ReportedDecisions FindKnown(ReportedDecisions report) =>
        Known.FirstOrDefault(known => known.Month == report.Month && known.Group.Id == report.Group.Id) is { } found
            ? found with
            {
                Group = report.Group,
            }
            : new(report.Month, report.Group, Accepted: 0, Refused: 0, Dismissed: 0);
}
