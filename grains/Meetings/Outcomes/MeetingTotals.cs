namespace Actors.Meetings;

/// <summary>Names and reads the totals of meetings: one measure for each outcome, by BigBlueButton server.</summary>
/// <remarks>Each date of a meeting counts once it is over, for the day of its start.</remarks>
public sealed class MeetingTotals(TotalReader totals)
{
    /// <summary>
    /// The subject under which the last day is recorded for which the list lacks a row or an outcome.
    /// </summary>
    internal const string ListSubject = "meetings.list";

    public static string GetMeasure(MeetingOutcome outcome) => $"meetings.{outcome.GetKebabName()}";

    /// <summary>Returns the number of meetings with each outcome.</summary>
    /// <param name="from">The first day, or null for no limit.</param>
    /// <param name="to">The last day, or null for no limit.</param>
    public async Task<OutcomeCounts> CountAsync(DateOnly? from, DateOnly? to, CancellationToken cancellationToken)
    {
        var outcomes = Enum.GetValues<MeetingOutcome>();
        var period = new ReportPeriod(from ?? DateOnly.MinValue, to ?? DateOnly.MaxValue);
        var sums = (await totals.SumAsync(outcomes.Select(GetMeasure), [period], cancellationToken))[period];
        return new(
            outcomes.ToDictionary(
                outcome => outcome,
                outcome => sums.Where(sum => sum.Measure == GetMeasure(outcome)).Sum(sum => sum.Amount)
            ),
            IfInPeriod(await totals.FindCompleteFromAsync(MeetingsGrainModule.Product.Name, cancellationToken)),
            IfInPeriod(await FindListCompleteFromAsync(cancellationToken))
        );

        DateOnly? IfInPeriod(DateOnly? day) => day > period.From ? day : null;
    }

    /// <summary>Returns the first day from which the list of meetings lacks nothing, or null if it never did.</summary>
    public Task<DateOnly?> FindListCompleteFromAsync(CancellationToken cancellationToken) =>
        totals.FindCompleteFromAsync(ListSubject, cancellationToken);

    /// <summary>The one place where an occurrence becomes facts.</summary>
    /// <param name="outcome">Null if it does not count.</param>
    internal static RecordFacts GetFacts(
        string meeting,
        int number,
        DateTimeOffset start,
        string server,
        MeetingOutcome? outcome
    ) =>
        new(
            GetSource(meeting, number),
            outcome is { } known ? [new Fact(GetMeasure(known), start, Dimension: server)] : []
        );

    internal static string GetSource(string meeting, int number) => $"meeting:{meeting}:{number}";
}

/// <summary>The totals of a period.</summary>
/// <param name="CompleteFrom">The first day of complete totals, or null if those of the period lack nothing.</param>
/// <param name="ListCompleteFrom">The same for the rows of the list, which retention and erasures remove.</param>
public sealed record OutcomeCounts(
    IReadOnlyDictionary<MeetingOutcome, long> ByOutcome,
    DateOnly? CompleteFrom,
    DateOnly? ListCompleteFrom
);
