namespace Actors.Tallying.Events;

/// <summary>Reads a certificate's rows in the scan log, and maintains the index of its passages.</summary>
internal sealed class PassageStore : IPassageReader, IDisposable
{
    private readonly Tables _tables;
    private readonly Batcher<Guid, bool> _removalBatcher;

    public PassageStore(Tables tables)
    {
        _tables = tables;
        _removalBatcher = new(WriteRemovalsAsync);
    }

    /// <summary>The query of <see cref="ReadAroundAsync"/>.</summary>
    public static string AroundSql { get; } = CreateAroundSql();

    public async Task<bool> IsUndoneAsync(Guid certificate, Scan passage) =>
        await _tables.FindAsync<int?>(
            $"""
            SELECT 1 FROM tally_event
            WHERE related_event = @EventId AND certificate = @certificate AND type = {PassageSql.Undo}
              AND (reader = @ReaderId OR reader = @staff)
            LIMIT 1
            """,
            new
            {
                passage.EventId,
                certificate,
                passage.ReaderId,
                staff = Guid.Empty,
            },
            CancellationToken.None
        )
            is not null;

    public async Task<IReadOnlyList<Scan>> ReadAroundAsync(Guid certificate, Scan passage, int limit) =>
        await _tables.ListAsync(
            AroundSql,
            new
            {
                certificate,
                zone = passage.ZoneId,
                time = passage.Time,
                id = passage.EventId,
                limit,
                staff = Guid.Empty,
            },
            (TallyEventRow row) => row.ToScan(),
            CancellationToken.None
        );

    public async Task<IReadOnlyList<Scan>> ReadAmendmentsAsync(IEnumerable<Guid> entries) =>
        await ReadAmendmentsAsync(_tables, entries, CancellationToken.None);

    /// <inheritdoc cref="IPassageReader.ReadAmendmentsAsync"/>
    public static ValueTask<ImmutableArray<Scan>> ReadAmendmentsAsync(
        Tables tables,
        IEnumerable<Guid> entries,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {TallyLog.Columns}, id FROM tally_event
            WHERE related_event IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND related_event IS NOT NULL AND type = {PassageSql.Amend}
            """,
            new { ids = ColumnTypes.ToJson(entries.Select(wanted => new { wanted })) },
            (TallyEventRow row) => row.ToScan(),
            cancellationToken
        );

    /// <summary>Returns up to <paramref name="limit"/> of a certificate's passages in a zone, in any order.</summary>
    public ValueTask<ImmutableArray<Scan>> ReadPassagesAsync(Guid certificate, string zone, int limit) =>
        _tables.ListAsync(
            $"""
            SELECT {TallyLog.Columns}, id FROM tally_event e
            WHERE certificate = @certificate AND zone = @zone AND passage IS NOT NULL AND {PassageSql.IsNotUndone("e")}
            LIMIT @limit
            """,
            new
            {
                certificate,
                zone,
                limit,
                staff = Guid.Empty,
            },
            (TallyEventRow row) => row.ToScan(),
            CancellationToken.None
        );

    /// <summary>Returns all rows of a certificate that have a sequence number, in that order.</summary>
    public async Task<IReadOnlyList<TallyRow>> ReadHistoryAsync(
        Guid certificate,
        CancellationToken cancellationToken
    ) =>
        await _tables.ListAsync(
            $"""
            SELECT {TallyLog.Columns}, id FROM tally_event
            WHERE certificate = @certificate AND number IS NOT NULL ORDER BY number
            """,
            new { certificate },
            (TallyEventRow row) => row.ToTallyRow(),
            cancellationToken
        );

    /// <summary>Removes an undone passage from the index, so that later queries do not have to skip it.</summary>
    public Task RemoveFromIndexAsync(Guid eventId) => _removalBatcher.AddAsync(eventId);

    /// <summary>Flushes the pending writes.</summary>
    public void Dispose() => _removalBatcher.Dispose();

    private async Task<bool[]> WriteRemovalsAsync(List<Guid> eventIds)
    {
        await _tables.WriteAsync(
            $"""
            UPDATE tally_event SET passage = NULL
            WHERE event_id IN (SELECT wanted FROM {_tables.JsonRowsSql("@ids", "wanted uuid")})
            """,
            new { ids = ColumnTypes.ToJson(eventIds.Select(wanted => new { wanted })) },
            CancellationToken.None
        );
        return new bool[eventIds.Count];
    }

    /// <summary>Creates the query of <see cref="ReadAroundAsync"/>. Each part is one seek in the passage index.</summary>
    private static string CreateAroundSql()
    {
        const string Before = "AND (time, event_id) < (@time, @id)";
        const string After = "AND (time, event_id) > (@time, @id)";
        const string Oldest = "ORDER BY time, event_id";
        const string Newest = "ORDER BY time DESC, event_id DESC";
        var lastExit = Select("time, event_id", PassageSql.Exit, $"{Newest} LIMIT 1");
        string[] parts =
        [
            Select("event_id", PassageSql.Entry, $"{Before} {Newest} LIMIT 1"),
            Select("event_id", PassageSql.Exit, $"{Before} {Newest} LIMIT 1"),
            Select("event_id", PassageSql.Entry, $"{After} {Oldest} LIMIT 1"),
            Select("event_id", PassageSql.Exit, $"{After} {Oldest} LIMIT 1"),
            Select("event_id", PassageSql.Entry, $"{Oldest} LIMIT @limit"),
            Select("event_id", PassageSql.Entry, $"{Newest} LIMIT 1"),
            Select("event_id", PassageSql.Exit, $"{Newest} LIMIT 1"),
            Select("event_id", PassageSql.Entry, $"AND (time, event_id) > ({lastExit}) {Oldest} LIMIT 1"),
        ];
        var ids = string.Join("\nUNION ALL ", parts.Select(part => $"SELECT event_id FROM ({part}) AS part"));
        return $"SELECT {TallyLog.Columns}, id FROM tally_event WHERE event_id IN ({ids})";

        static string Select(string columns, int kind, string rest) =>
            $"""
                SELECT {columns} FROM tally_event e
                WHERE certificate = @certificate AND zone = @zone AND passage = {kind} AND event_id <> @id
                  AND {PassageSql.IsNotUndone("e")} {rest}
                """;
    }
}
