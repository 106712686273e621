namespace Actors.Storage;

/// <summary>Stores the audit log of successful and attempted actions. It never contains secrets.</summary>
public sealed class AuditStore : IDisposable
{
    private const string ColumnsWithTypes =
        "action text, actor_id text, who text, address text, what text, about text, details text, repeats bigint, "
        + "outcome text, written_at bigint";
    private static readonly string s_columns = Tables.GetColumnNames(ColumnsWithTypes);
    private static readonly string s_subjectColumns = Tables.GetColumnNames(AuditSubjectRow.ColumnsWithTypes);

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

    /// <summary>Returns the events that concern a subject, in log order, ignoring ASCII case.</summary>
    /// <param name="after">The log position of the last event already read, or 0 to start at the beginning.</param>
    public async Task<ImmutableArray<(long Position, AuditEvent Event)>> ListAboutAsync(
        AuditSubject subject,
        long after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var ids = subject.IsActor()
            ? "SELECT id FROM audit_event WHERE actor_id = @id AND id > @after ORDER BY id LIMIT @limit"
            : """
                SELECT event_id FROM audit_subject
                WHERE kind = @kind AND lower(subject_id) = @lowerId AND event_id > @after ORDER BY event_id LIMIT @limit
                """;
        var id = ColumnText.Truncate(subject.Id);
        var events = await _tables.ListAsync(
            $"SELECT id, {s_columns} FROM audit_event WHERE id IN ({ids}) ORDER BY id",
            new
            {
                kind = subject.Kind,
                id,
                lowerId = ToAsciiLowerCase(id),
                after,
                limit,
            },
            (EventRow row) => row.ToEntry(),
            cancellationToken
        );
        return await LoadSubjectsAsync(events, cancellationToken);
    }

    /// <summary>Returns the distinct subjects of a kind that have a name.</summary>
    public ValueTask<ImmutableArray<AuditSubject>> ListNamedSubjectsAsync(
        string kind,
        CancellationToken cancellationToken
    ) =>
        _tables.ListAsync<AuditSubject>(
            "SELECT DISTINCT kind, subject_id AS id, name FROM audit_subject WHERE kind = @kind AND name <> ''",
            new { kind },
            cancellationToken
        );

    /// <summary>Returns the matching events that follow a position, in either direction, without subjects.</summary>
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
    /// <param name="codesByLabel">The codes of the actions by the label that users read, which is searched too.</param>
    public async Task<ListPage<(long Position, AuditEvent Event)>> SearchAsync(
        ListQuery query,
        DateTimeOffset? from,
        DateTimeOffset? before,
        bool failedOnly,
        ILookup<string, string> codesByLabel,
        CancellationToken cancellationToken
    )
    {
        var range = new
        {
            from = LogPositionCounter.GetPositionAt(from ?? DateTimeOffset.UnixEpoch),
            before = LogPositionCounter.GetPositionAt(before ?? DateTimeOffset.MaxValue),
        };
        var page = await _tables.PageAsync(
            s_list with
            {
                Where = GetCondition(failedOnly),
                Labels = new ColumnLabels("action", codesByLabel),
            },
            query,
            range,
            (EventRow row) => row.ToEntry(),
            cancellationToken
        );
        return page with { Items = await LoadSubjectsAsync(page.Items, cancellationToken) };
    }

    public async ValueTask DeleteBeforeAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        const string Expired =
            "SELECT id FROM audit_event WHERE written_at < @before ORDER BY written_at, id LIMIT @limit";
        await Tables.DeleteInBatchesAsync(async limit =>
        {
            var deleted = await _tables.WriteAsync<long>(
                $"""
                DELETE FROM audit_subject WHERE event_id IN ({Expired});
                DELETE FROM audit_event WHERE id IN ({Expired}) RETURNING id
                """,
                new { before = LogPositionCounter.GetPositionAt(before), limit },
                cancellationToken
            );
            return deleted.Length;
        });
    }

    /// <summary>
    /// Replaces the actors, texts and subjects of events during an erasure. Actions, times and outcomes never change.
    /// </summary>
    public async Task RedactAsync(
        IReadOnlyList<(long Position, AuditEvent Event)> events,
        CancellationToken cancellationToken
    )
    {
        var rows = events.Select(entry => new
        {
            LogPosition = entry.Position,
            entry.Event.ActorId,
            entry.Event.Who,
            entry.Event.Address,
            entry.Event.What,
            entry.Event.About,
            Details = FormatDetails(entry.Event),
        });
        var subjects = events.SelectMany(entry => AuditSubjectRow.List(entry.Position, entry.Event));
        var source = _tables.JsonRowsSql(
            "@rows",
            "log_position bigint, actor_id text, who text, address text, what text, about text, details text"
        );
        await _tables.WriteAsync(
            $"""
            UPDATE audit_event SET actor_id = item.actor_id, who = item.who, address = item.address, what = item.what,
              about = item.about, details = item.details
            FROM {source} WHERE audit_event.id = item.log_position;
            DELETE FROM audit_subject WHERE event_id IN (SELECT log_position FROM {source});
            INSERT INTO audit_subject ({s_subjectColumns})
            SELECT {s_subjectColumns} FROM {_tables.JsonRowsSql("@subjects", AuditSubjectRow.ColumnsWithTypes)}
            WHERE EXISTS (SELECT 1 FROM audit_event WHERE id = item.event_id)
            """,
            new { rows = ColumnTypes.ToJson(rows), subjects = ColumnTypes.ToJson(subjects) },
            cancellationToken
        );
    }

    public void Dispose() => _events.Dispose();

    private static string? FormatDetails(AuditEvent auditEvent) =>
        auditEvent.Details is { } parts ? ColumnTypes.ToJson(parts) : null;

    /// <summary>Does what <c>lower</c> does in SQLite, and in PostgreSQL for a key column.</summary>
    private static string ToAsciiLowerCase(string text) =>
        string.Concat(text.Select(letter => char.IsAscii(letter) ? char.ToLowerInvariant(letter) : letter));

    /// <summary>The additions keep the query on the primary key, which has the order of the results.</summary>
    private static string GetCondition(bool failedOnly) =>
        "written_at + 0 >= @from AND written_at + 0 < @before" + (failedOnly ? " AND outcome NOT LIKE '2%'" : "");

    private async Task<ImmutableArray<(long Position, AuditEvent Event)>> LoadSubjectsAsync(
        IReadOnlyList<(long Position, AuditEvent Event)> events,
        CancellationToken cancellationToken
    )
    {
        if (events.Count == 0)
        {
            return [];
        }

        var rows = await _tables.ListAsync<AuditSubjectRow>(
            $"""
            SELECT {s_subjectColumns} FROM audit_subject
            WHERE event_id IN (SELECT log_position FROM {_tables.JsonRowsSql("@rows", "log_position bigint")})
            ORDER BY event_id, ordinal
            """,
            new { rows = ColumnTypes.ToJson(events.Select(entry => new { LogPosition = entry.Position })) },
            cancellationToken
        );
        var subjects = rows.ToLookup(row => row.EventId, row => row.ToSubject());
        return
        [
            .. events.Select(entry => (entry.Position, entry.Event with { Subjects = [.. subjects[entry.Position]] })),
        ];
    }

    /// <summary>Adds the subjects of a batch, whose last event has the counter's new position.</summary>
    private SqlStatement InsertSubjects(List<AuditEvent> events)
    {
        var rows = events
            .SelectMany((auditEvent, index) => AuditSubjectRow.List(index + 1 - events.Count, auditEvent))
            .ToList();
        if (rows.Count == 0)
        {
            return SqlStatement.None;
        }

        return new(
            $"""
            INSERT INTO audit_subject ({s_subjectColumns})
            SELECT ({LogPositionCounter.Audit.SelectSql}) + item.event_id, ordinal, kind, subject_id, item.name
            FROM {_tables.JsonRowsSql("@subjects", AuditSubjectRow.ColumnsWithTypes)};
            """,
            new { subjects = ColumnTypes.ToJson(rows) }
        );
    }

    private async Task<bool[]> WriteAsync(List<AuditEvent> events)
    {
        var now = LogPositionCounter.GetPositionAt(_time.GetUtcNow());
        var values = events.ConvertAll(auditEvent =>
            new object?[]
            {
                auditEvent.Action,
                auditEvent.ActorId,
                auditEvent.Who,
                auditEvent.Address,
                auditEvent.What,
                auditEvent.About,
                FormatDetails(auditEvent),
                auditEvent.Repeats,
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
            values,
            InsertSubjects(events)
        );
        var result = await _tables.InsertAsync(batch);
        return result.IsRowStored;
    }

    private sealed record EventRow(
        long Id,
        string Action,
        string ActorId,
        string Who,
        string Address,
        string What,
        string About,
        string? Details,
        long Repeats,
        string Outcome,
        long WrittenAt
    )
    {
        public (long Position, AuditEvent Event) ToEntry() =>
            (
                Id,
                new AuditEvent(Action, Who, Address, What, About, Outcome)
                {
                    ActorId = ActorId,
                    Details = ColumnTypes.FromJsonOrNull<AuditPart[]>(Details),
                    Repeats = Repeats,
                    WrittenAt = LogPositionCounter.GetTimeAt(WrittenAt),
                }
            );
    }
}
