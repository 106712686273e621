namespace Actors.Storage;

/// <summary>Stores the audit log of successful and attempted actions. It never contains secrets.</summary>
public sealed class AuditStore : IDisposable
{
    /// <summary>How many distinct actions a search describes, newest first. Their paths can contain IDs.</summary>
    private const int MaxDescribedActions = 5_000;

    private const string ColumnsWithTypes =
        "who text, address text, what text, about text, outcome text, written_at bigint";
    private static readonly string s_columns = Tables.GetColumnNames(ColumnsWithTypes);

    private static readonly ListSql s_list = new($"id, {s_columns}", "audit_event", "id DESC")
    {
        TextSearchSql = "who || ' ' || address || ' ' || what || ' ' || about || ' ' || outcome",
        Sorts = { ["time"] = "id", ["who"] = "who" },
    };

    private readonly Tables _tables;
    private readonly TimeProvider _time;
    private readonly Batcher<AuditEvent, bool> _events;

    public AuditStore(Tables tables, TimeProvider time)
    {
        _tables = tables;
        _time = time;
        _events = new Batcher<AuditEvent, bool>(WriteAsync);
    }

    /// <summary>Adds an event. The event is durable when the task completes.</summary>
    public Task AddAsync(AuditEvent auditEvent) => _events.AddAsync(auditEvent);

    /// <summary>Returns events in log order, starting after a cursor.</summary>
    /// <param name="after">The log position of the last event already read, or 0 to start at the beginning.</param>
    public ValueTask<ImmutableArray<(long Position, AuditEvent Event)>> ReadAsync(
        long after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        _tables.ListAsync(
            $"SELECT id, {s_columns} FROM audit_event WHERE id > @after ORDER BY id LIMIT @limit",
            new { after, limit },
            (EventRow row) => row.ToEntry(),
            cancellationToken
        );

    /// <summary>Returns the matching events that follow a position, in either direction.</summary>
    public async Task<ImmutableArray<(long Position, AuditEvent Event)>> ReadFeedAsync(
        AuditFeedQuery query,
        CancellationToken cancellationToken
    )
    {
        var from = LogPositionCounter.GetPositionAt(query.From ?? DateTimeOffset.UnixEpoch);
        var before = LogPositionCounter.GetPositionAt(query.To ?? DateTimeOffset.MaxValue);

        // SQLite seeks by only one bound in each direction. No event has a position before its time.
        var afterPosition = Math.Max(from - 1, query.Descending ? 0 : query.Position ?? 0);
        var beforePosition = query.Descending ? query.Position ?? long.MaxValue : long.MaxValue;
        var rows = await _tables.PageWithoutTotalAsync<EventRow>(
            s_list with
            {
                Where = $"id > @afterPosition AND id < @beforePosition AND {GetCondition(query.FailedOnly)}",
                Order = query.Descending ? "id DESC" : "id",
            },
            new ListQuery(query.Search, Limit: query.Limit),
            new
            {
                from,
                before,
                afterPosition,
                beforePosition,
            },
            cancellationToken
        );
        return [.. rows.Select(row => row.ToEntry())];
    }

    /// <summary>Searches the events in a time range, newest first by default.</summary>
    /// <param name="failedOnly">Whether to return only events that did not succeed.</param>
    /// <param name="describeAction">
    /// Returns the phrase in which an action is shown, so that it is searched too. Null searches only stored text.
    /// </param>
    public async Task<ListPage<(long Position, AuditEvent Event)>> SearchAsync(
        ListQuery query,
        DateTimeOffset? from,
        DateTimeOffset? before,
        bool failedOnly,
        Func<string, string>? describeAction,
        CancellationToken cancellationToken
    )
    {
        var condition = GetCondition(failedOnly);
        var range = new
        {
            from = LogPositionCounter.GetPositionAt(from ?? DateTimeOffset.UnixEpoch),
            before = LogPositionCounter.GetPositionAt(before ?? DateTimeOffset.MaxValue),
        };
        ColumnLabels? phrases = null;
        if (describeAction is not null && !string.IsNullOrWhiteSpace(query.Search))
        {
            var actions = await _tables.ListAsync<string>(
                $"""
                SELECT what FROM audit_event WHERE {condition}
                GROUP BY what ORDER BY max(id) DESC LIMIT {MaxDescribedActions}
                """,
                range,
                cancellationToken
            );
            phrases = new ColumnLabels("what", actions.ToLookup(describeAction, StringComparer.Ordinal));
        }

        return await _tables.PageAsync(
            s_list with
            {
                Where = condition,
                Labels = phrases,
            },
            query,
            range,
            (EventRow row) => row.ToEntry(),
            cancellationToken
        );
    }

    public async ValueTask DeleteBeforeAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        await Tables.DeleteInBatchesAsync(limit =>
            _tables.WriteAsync(
                """
                DELETE FROM audit_event
                WHERE id IN (SELECT id FROM audit_event WHERE written_at < @before ORDER BY written_at LIMIT @limit)
                """,
                new { before = LogPositionCounter.GetPositionAt(before), limit },
                cancellationToken
            )
        );

    /// <summary>Replaces the texts of events during an erasure. Their times and outcomes never change.</summary>
    public async Task RedactAsync(
        IEnumerable<(long Position, AuditEvent Event)> events,
        CancellationToken cancellationToken
    )
    {
        var rows = events.Select(entry => new
        {
            LogPosition = entry.Position,
            entry.Event.Who,
            entry.Event.Address,
            entry.Event.What,
            entry.Event.About,
        });
        var source = _tables.JsonRowsSql("@rows", "log_position bigint, who text, address text, what text, about text");
        await _tables.WriteAsync(
            $"""
            UPDATE audit_event SET who = item.who, address = item.address, what = item.what, about = item.about
            FROM {source} WHERE audit_event.id = item.log_position
            """,
            new { rows = ColumnTypes.ToJson(rows) },
            cancellationToken
        );
    }

    public void Dispose() => _events.Dispose();

    /// <summary>The additions keep the query on the primary key, which has the order of the results.</summary>
    private static string GetCondition(bool failedOnly) =>
        "written_at + 0 >= @from AND written_at + 0 < @before" + (failedOnly ? " AND outcome NOT LIKE '2%'" : "");

    private async Task<bool[]> WriteAsync(List<AuditEvent> events)
    {
        var now = LogPositionCounter.GetPositionAt(_time.GetUtcNow());
        var values = events.ConvertAll(auditEvent =>
            new object?[]
            {
                auditEvent.Who,
                auditEvent.Address,
                auditEvent.What,
                auditEvent.About,
                auditEvent.Outcome,
                now,
            }
        );
        var batch = new AppendBatch(
            LogPositionCounter.Audit,
            now,
            "audit_event",
            "id",
            ColumnsWithTypes,
            "ON CONFLICT DO NOTHING",
            values
        );
        var result = await _tables.InsertAsync(batch);
        return result.IsRowStored;
    }

    private sealed record EventRow(
        long Id,
        string Who,
        string Address,
        string What,
        string About,
        string Outcome,
        long WrittenAt
    )
    {
        public (long Position, AuditEvent Event) ToEntry() =>
            (
                Id,
                new AuditEvent(Who, Address, What, About, Outcome)
                {
                    WrittenAt = LogPositionCounter.GetTimeAt(WrittenAt),
                }
            );
    }
}
