using System.Data.Common;

namespace Actors.Storage;

/// <summary>The security log: who did what, or tried to. It holds no secrets.</summary>
internal sealed class AuditLog : IDisposable
{
    private const string Types = "who text, address text, what text, about text, outcome text";
    private static readonly string s_columns = Tables.NamesOf(Types);

    private readonly Tables _tables;
    private readonly TimeProvider _time;
    private readonly Groups<AuditEvent, bool> _events;

    public AuditLog(Tables tables, TimeProvider time)
    {
        (_tables, _time) = (tables, time);
        _events = new Groups<AuditEvent, bool>(WriteAsync);
    }

    /// <summary>Adds an event; durable when the task completes.</summary>
    public Task AddAsync(AuditEvent audited) => _events.AddAsync(audited);

    /// <summary>Events after a place, in the order of their places.</summary>
    /// <param name="after">A place, or 0 for the beginning.</param>
    public ValueTask<ImmutableArray<(long Place, AuditEvent Event)>> ReadAsync(
        long after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        _tables.ListAsync(
            $"SELECT id, {s_columns} FROM audit_event WHERE id > @after ORDER BY id LIMIT @limit",
            new { after, limit },
            Read,
            cancellationToken
        );

    /// <summary>Events of a period, the newest first.</summary>
    /// <param name="refused">Whether only those are wanted that did not succeed.</param>
    public Task<ListPage<(long Place, AuditEvent Event)>> SearchAsync(
        ListQuery query,
        DateTimeOffset? from,
        DateTimeOffset? before,
        bool refused,
        CancellationToken cancellationToken
    ) =>
        _tables.PageAsync(
            new($"id, {s_columns}", "audit_event", "id DESC")
            {
                Where = "id >= @from AND id < @before" + (refused ? " AND outcome NOT LIKE '2%'" : ""),
                SearchText = "who || ' ' || address || ' ' || what || ' ' || about || ' ' || outcome",
                Sorts = { ["time"] = "id", ["who"] = "who" },
            },
            query,
            new
            {
                from = LogHead.At(from ?? DateTimeOffset.UnixEpoch),
                before = LogHead.At(before ?? DateTimeOffset.MaxValue),
            },
            Read,
            cancellationToken
        );

    public async ValueTask ForgetAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        await _tables.WriteAsync(
            "DELETE FROM audit_event WHERE id < @before",
            new { before = LogHead.At(before) },
            cancellationToken
        );

    public void Dispose() => _events.Dispose();

    private static (long Place, AuditEvent Event) Read(DbDataReader row) =>
        (
            row.GetInt64(0),
            new AuditEvent(row.GetString(1), row.GetString(2), row.GetString(3), row.GetString(4), row.GetString(5))
        );

    private async Task<bool[]> WriteAsync(List<AuditEvent> events) =>
        (
            await _tables.InsertAsync(
                new PlacedRows(
                    LogHead.Audit,
                    LogHead.At(_time.GetUtcNow()),
                    "audit_event",
                    "id",
                    Types,
                    "ON CONFLICT DO NOTHING",
                    [
                        .. events.Select(audited =>
                            new object?[] { audited.Who, audited.Address, audited.What, audited.About, audited.Outcome }
                        ),
                    ]
                )
            )
        ).Stored;
}

/// <summary>Something that concerns security.</summary>
/// <param name="Who">A token by its name and id, a reader, a terminal, or empty: nobody knows.</param>
/// <param name="Address">The address he came from, or empty.</param>
/// <param name="What">What he did: a method and a path, or what was guessed.</param>
/// <param name="About">What it made or changed, where the path does not say so; or empty.</param>
/// <param name="Outcome">What came of it: an HTTP status, or <c>wrong</c>.</param>
internal sealed record AuditEvent(string Who, string Address, string What, string About, string Outcome);
