namespace Actors.Meetings;

/// <summary>Keeps a row for each date of a meeting that is over, and the totals in step with those rows.</summary>
internal sealed class OccurrenceStore(Tables tables, Totals totals, TimeProvider time)
{
    private const string Columns = $"number integer, {ValueColumns}";

    private const string ValueColumns =
        "starts bigint, server text, counted_outcome integer, outcome integer, name text, "
        + "search_key text, ends bigint, guest_names text, host_names text, waited_from bigint, waited_until bigint";

    /// <summary>
    /// Returns the statements that replace a meeting's rows, and change the totals by the difference.
    /// </summary>
    /// <param name="occurrences">The earlier ones, and the current one even if it is not over.</param>
    public IEnumerable<SqlStatement> Save(Guid meetingId, IReadOnlyList<OccurrenceDetails> occurrences)
    {
        var id = $"{meetingId:D}";
        var names = Tables.GetColumnNames(Columns);
        var items = tables.JsonRowsSql("@rows", Columns);
        var rows = occurrences.Where(occurrence => occurrence.Outcome is not null).Select(ToRow);
        var facts = occurrences.Select(occurrence =>
            MeetingTotals.GetFacts(id, occurrence.Number, occurrence.Start, occurrence.Server, occurrence.Counted)
        );
        var erased = occurrences.Where(occurrence =>
            occurrence.Counted is not null && occurrence.Counted != occurrence.Outcome
        );
        return
        [
            new(
                $"""
                DELETE FROM meeting_occurrence WHERE meeting = @id AND number NOT IN (SELECT item.number FROM {items});
                INSERT INTO meeting_occurrence (meeting, {names}) SELECT @id, {names} FROM {items} WHERE true
                ON CONFLICT (meeting, number) {Tables.UpdateIfChangedSql("meeting_occurrence", ValueColumns)}
                """,
                new { id, rows = ColumnTypes.ToJson(rows) }
            ),
            totals.Set([.. facts]),
            MarkListIncomplete(erased.Select(occurrence => occurrence.Start)),
        ];
    }

    /// <summary>Deletes the rows of occurrences that have expired or were erased. The totals keep them.</summary>
    /// <param name="before">The number of the first occurrence that stays.</param>
    public async Task RemoveAsync(Guid meetingId, int before, CancellationToken cancellationToken)
    {
        var parameters = new { id = $"{meetingId:D}", before };
        var rows = await tables.ListAsync<RemovedRow>(
            "SELECT number, starts, counted_outcome FROM meeting_occurrence WHERE meeting = @id AND number < @before",
            parameters,
            cancellationToken
        );
        if (rows.IsEmpty)
        {
            return;
        }

        SqlStatement[] statements =
        [
            totals.Keep(rows.Select(row => MeetingTotals.GetSource(parameters.id, row.Number))),
            MarkListIncomplete(rows.Where(row => row.CountedOutcome is not null).Select(row => row.Starts)),
            new("DELETE FROM meeting_occurrence WHERE meeting = @id AND number < @before", parameters),
        ];
        await tables.WriteAsync(statements, cancellationToken);
    }

    private static object ToRow(OccurrenceDetails occurrence)
    {
        var earlier = occurrence.Earlier;
        return new
        {
            occurrence.Number,
            Starts = ColumnTypes.ToTicks(occurrence.Start),
            occurrence.Server,
            CountedOutcome = (int?)occurrence.Counted,
            Outcome = earlier is null ? null : (int?)occurrence.Outcome,
            Name = earlier is null ? null : ColumnText.Truncate(earlier.Name),
            SearchKey = earlier?.SearchKey,
            Ends = ColumnTypes.ToTicks(earlier?.End),
            GuestNames = earlier is null ? null : ColumnText.Truncate(earlier.GuestNames),
            HostNames = earlier is null ? null : ColumnText.Truncate(earlier.HostNames),
            WaitedFrom = ColumnTypes.ToTicks(earlier?.GuestWait?.From),
            WaitedUntil = ColumnTypes.ToTicks(earlier?.GuestWait?.Until),
        };
    }

    /// <remarks>
    /// A cancelled meeting can have a distant start, and must not make the years until then look incomplete.
    /// </remarks>
    private SqlStatement MarkListIncomplete(IEnumerable<DateTimeOffset> starts) =>
        starts.Where(start => start <= time.GetUtcNow()).Max(start => (DateTimeOffset?)start) is { } last
            ? Totals.MarkIncomplete(MeetingTotals.ListSubject, totals.GetDay(last))
            : SqlStatement.None;

    private sealed record RemovedRow(int Number, DateTimeOffset Starts, int? CountedOutcome);
}

/// <summary>One date of a meeting.</summary>
/// <param name="Outcome">The outcome that lists show, or null if the date is not over.</param>
/// <param name="Counted">The outcome in the totals, or null if the date is not over or the meeting is a sample.</param>
/// <param name="Earlier">Null for the current date, which has the meeting's own row in the list.</param>
internal sealed record OccurrenceDetails(
    int Number,
    DateTimeOffset Start,
    string Server,
    MeetingOutcome? Outcome,
    MeetingOutcome? Counted,
    EarlierDetails? Earlier = null
);

/// <summary>What the list shows of a date from which its meeting was moved.</summary>
internal sealed record EarlierDetails(
    string Name,
    string SearchKey,
    DateTimeOffset End,
    string GuestNames,
    string HostNames,
    TimeWindow? GuestWait
);
