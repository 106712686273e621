namespace Actors;

/// <summary>Reads the histories that <see cref="HistoryStatements"/> write.</summary>
public sealed class HistoryReader(Tables tables, ActorNames names)
{
    private const string Columns = "id, at, kind, actor, part, details, reason";

    /// <summary>Returns all entries of a record, oldest first.</summary>
    public ValueTask<ImmutableArray<HistoryEntry>> ListAsync(string record, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"SELECT {Columns} FROM history_entry WHERE record = @record ORDER BY number",
            new { record },
            (EntryRow row) => row.ToEntry(),
            cancellationToken
        );

    /// <summary>Returns a page of a record's history for staff, newest first.</summary>
    /// <param name="participants">The name of the person in each <see cref="HistoryEntry.Part"/>, or null.</param>
    public async Task<ListPage<HistoryLine>> PageAsync(
        string record,
        PageQuery query,
        IReadOnlyDictionary<int, string>? participants,
        CancellationToken cancellationToken
    )
    {
        var page = await tables.PageAsync(
            new(Columns, "history_entry", "number DESC") { Where = "record = @record" },
            query.ToListQuery(),
            new { record },
            (EntryRow row) => row.ToEntry(),
            cancellationToken
        );
        var name = await names.ReadAsync(page.Items.Select(entry => entry.Actor), cancellationToken);
        return page.Select(entry => new HistoryLine(
            entry.At,
            entry.Kind,
            name(entry.Actor),
            entry.Part is { } part ? participants?.GetValueOrDefault(part) : null,
            entry.Details,
            entry.Reason
        ));
    }

    private sealed record EntryRow(
        Guid Id,
        DateTimeOffset At,
        string Kind,
        string Actor,
        int? Part,
        string? Details,
        string? Reason
    )
    {
        public HistoryEntry ToEntry() =>
            new(Id, At, Kind, ColumnTypes.FromJson<Actor>(Actor))
            {
                Part = Part,
                Details = ColumnTypes.FromJsonOrNull<HistoryDetails>(Details),
                Reason = Reason,
            };
    }
}
