using System.Data.Common;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>Dossiers, each with its alerts and its permit: written together by the dossier's grain, read by lists and reports.</summary>
internal sealed class DossierStore(Tables tables)
{
    private const int KeysPage = 5_000;
    private const string Columns =
        "version, etag, saved_at, next_look, source_id, group_id, group_label, state, initiated_at, received_at, processed_at, starts, ends, nationality, faults, record";
    private const string Values =
        "@Version, @etag, @SavedAt, @NextLook, @sourceId, @group, @label, @State, @InitiatedAt, @ReceivedAt, @ProcessedAt, @starts, @ends, @nationality, @faults, @record";

    /// <summary>The dossier as this write left it; nothing else changes where it was another version.</summary>
    private const string Mine = "EXISTS (SELECT 1 FROM permit_case WHERE key = @key AND etag = @etag)";
    private const string FaultyColumns = "key, group_id, group_label, saved_at, faults";
    private const string AlertTypes =
        "code smallint, group_id text, opened_at bigint, closed boolean, mail smallint, handled boolean, snoozed_until bigint, record bytea";
    private static readonly string s_alertColumns = Tables.NamesOf(AlertTypes);

    public async ValueTask<StoredDossier?> ReadAsync(string key, CancellationToken cancellationToken)
    {
        var parts = await tables.ListAsync(
            """
            SELECT 0 AS part, 0 AS code, record, version, saved_at, next_look FROM permit_case WHERE key = @key
            UNION ALL SELECT 1, code, record, 0, 0, NULL FROM permit_alert WHERE key = @key
            UNION ALL SELECT 2, 0, record, 0, 0, NULL FROM permit WHERE key = @key ORDER BY part, code
            """,
            new { key },
            row =>
                (
                    Part: row.GetInt32(0),
                    Record: row.Bytes(2),
                    Version: row.GetInt64(3),
                    SavedAt: row.Time(4),
                    NextLook: row.TimeOrNull(5)
                ),
            cancellationToken
        );
        if (parts is not [{ Part: 0 } first, ..])
        {
            return null;
        }

        var (record, certificate) = DossierCodec.Decode<Document>(first.Record);
        return new StoredDossier(
            record,
            first.Version,
            first.SavedAt,
            first.NextLook,
            certificate,
            [.. parts.Where(part => part.Part == 1).Select(part => DossierCodec.Decode<PermitAlert>(part.Record))],
            parts[^1] is { Part: 2 } permit ? DossierCodec.Decode<Permit>(permit.Record) : null
        );
    }

    /// <summary>Writes a dossier, its alerts and its permit in one transaction: alerts and a permit that it has no more are deleted.</summary>
    /// <param name="changed">The dossier; its version is one above the stored one's, 1 when there is none.</param>
    /// <returns>False when another version is stored: then nothing was written.</returns>
    public async ValueTask<bool> WriteAsync(
        StoredDossier changed,
        CancellationToken cancellationToken,
        WebhookEvent[]? events = null
    )
    {
        var (record, permit) = (changed.Record, changed.Permit);
        var alerts = changed.Alerts.Select(alert => new
        {
            code = alert.Code,
            group_id = alert.Group.Id,
            opened_at = ColumnTypes.Number(alert.OpenedAt),
            closed = alert.ClosedAt is not null,
            mail = alert.Mail,
            handled = alert.HandledAt is not null,
            snoozed_until = ColumnTypes.Number(alert.SnoozedUntil),
            record = ColumnTypes.Hex(DossierCodec.Encode(alert)),
        });
        return (
            await tables.WriteAsync(
                $"""
            {(changed.Version == 1
                ? $"INSERT INTO permit_case (key, {Columns}) VALUES (@key, {Values}) ON CONFLICT DO NOTHING"
                : $"UPDATE permit_case SET ({Columns}) = ({Values}) WHERE key = @key AND version = @Version - 1")};
            DELETE FROM permit_alert WHERE key = @key AND {Mine};
            INSERT INTO permit_alert (key, {s_alertColumns}) SELECT @key, {s_alertColumns} FROM {tables.Rows("@alerts", AlertTypes)} WHERE {Mine};
            DELETE FROM permit WHERE key = @key AND {Mine};
            {(permit is null ? "" : $"INSERT INTO permit (key, number, ends, record) SELECT @key, @number, @permitEnds, @permit WHERE {Mine};")}
            {WebhookQueue.Insert(tables, events, Mine)}
            SELECT 1 WHERE {Mine}
            """,
                new
                {
                    key = record.Key,
                    etag = Random.Shared.NextInt64(),
                    changed.Version,
                    changed.SavedAt,
                    changed.NextLook,
                    sourceId = Cut(record.SourceId),
                    group = record.Group.Id,
                    label = Cut(record.Group.Label),
                    record.State,
                    record.InitiatedAt,
                    record.ReceivedAt,
                    record.ProcessedAt,
                    starts = record.Starts?.DayNumber,
                    ends = record.Ends?.DayNumber,
                    nationality = Cut(record.Nationality),
                    faults = record.Faults.IsEmpty ? null : DossierCodec.Encode(record.Faults),
                    record = DossierCodec.Encode(new Document(record, changed.Certificate)),
                    alerts = JsonSerializer.Serialize(alerts),
                    events = ColumnTypes.Json(events),
                    number = permit?.Number ?? 0,
                    permitEnds = permit?.Ends?.DayNumber,
                    permit = permit is null ? null : DossierCodec.Encode(permit),
                },
                static _ => true,
                cancellationToken
            )
        ).Any();
    }

    /// <summary>What belongs to it goes first, while it can be seen whether it is this version.</summary>
    public async ValueTask<bool> DeleteAsync(string key, long version, CancellationToken cancellationToken)
    {
        const string This = "EXISTS (SELECT 1 FROM permit_case WHERE key = @key AND version = @version)";
        return (
            await tables.WriteAsync(
                $"""
                DELETE FROM permit_alert WHERE key = @key AND {This};
                DELETE FROM permit WHERE key = @key AND {This};
                DELETE FROM permit_case WHERE key = @key AND version = @version RETURNING 1
                """,
                new { key, version },
                static _ => true,
                cancellationToken
            )
        ).Any();
    }

    /// <summary>Keys of dossiers that are to be looked at by now, the earliest first.</summary>
    public ValueTask<ImmutableArray<string>> DueAsync(
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            "SELECT key FROM permit_case WHERE next_look <= @now ORDER BY next_look, key LIMIT @limit",
            new { now, limit },
            Key,
            cancellationToken
        );

    /// <summary>The key of the dossier whose source has this record, the first when there are several, or null.</summary>
    public ValueTask<string?> FindAsync(string sourceId, CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT key FROM permit_case WHERE source_id = @sourceId ORDER BY key LIMIT 1",
            new { sourceId = Cut(sourceId) },
            Key,
            cancellationToken
        );

    public ValueTask<ImmutableArray<string>> KeysAsync(string? after, int limit, CancellationToken cancellationToken) =>
        tables.ListAsync(
            "SELECT key FROM permit_case WHERE key > @after ORDER BY key LIMIT @limit",
            new { after = after ?? "", limit },
            Key,
            cancellationToken
        );

    /// <summary>Keys of all dossiers in their order, page by page.</summary>
    public IAsyncEnumerable<ImmutableArray<string>> KeyPagesAsync(CancellationToken cancellationToken) =>
        Pages.ReadAsync<string>(last => KeysAsync(last, KeysPage, cancellationToken));

    /// <summary>Dossiers that were decided in a time, by that time and their keys.</summary>
    public ValueTask<ImmutableArray<ProcessedDossier>> ProcessedAsync(
        string? group,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT key, group_id, group_label, state, initiated_at, received_at, processed_at, starts, ends, nationality FROM permit_case
            WHERE processed_at >= @from AND processed_at < @until {(
                group is null ? "" : "AND group_id = @group"
            )} ORDER BY processed_at, key
            """,
            new
            {
                group,
                from,
                until,
            },
            row => new ProcessedDossier(
                row.GetString(0),
                new DossierGroup(row.GetString(1), row.GetString(2)),
                (DossierState)row.GetInt32(3),
                row.TimeOrNull(4),
                row.TimeOrNull(5),
                row.Time(6),
                row.DayOrNull(7),
                row.DayOrNull(8),
                row.TextOrNull(9)
            ),
            cancellationToken
        );

    public ValueTask<DateTimeOffset?> FirstProcessedAsync(CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT min(processed_at) FROM permit_case WHERE processed_at IS NOT NULL",
            parameters: null,
            row => row.TimeOrNull(0),
            cancellationToken
        );

    /// <summary>Dossiers of which the source said something that cannot be, by their keys.</summary>
    public ValueTask<ImmutableArray<FaultyDossier>> FaultyAsync(
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"SELECT {FaultyColumns} FROM permit_case WHERE faults IS NOT NULL AND key > @after ORDER BY key LIMIT @limit",
            new { after = after ?? "", limit },
            Faulty,
            cancellationToken
        );

    /// <summary>The same, searched by key and department.</summary>
    public Task<ListPage<FaultyDossier>> SearchFaultyAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync(
            new(FaultyColumns, "permit_case", "key")
            {
                Where = "faults IS NOT NULL",
                SearchText = "key || ' ' || group_id || ' ' || group_label",
                Sorts =
                {
                    ["dossier"] = "key",
                    ["group"] = "group_id",
                    ["savedAt"] = "saved_at",
                },
            },
            query,
            parameters: null,
            Faulty,
            cancellationToken
        );

    /// <summary>How many dossiers there are, in the order of departments and states.</summary>
    public ValueTask<ImmutableArray<DossierCount>> CountAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            """
            SELECT c.group_id, (SELECT l.group_label FROM permit_case l WHERE l.group_id = c.group_id LIMIT 1), c.state, c.cases
            FROM (SELECT group_id, state, count(*) AS cases FROM permit_case GROUP BY group_id, state) AS c ORDER BY c.group_id, c.state
            """,
            parameters: null,
            row => new DossierCount(
                new DossierGroup(row.GetString(0), row.GetString(1)),
                (DossierState)row.GetInt32(2),
                row.GetInt64(3)
            ),
            cancellationToken
        );

    private static string Key(DbDataReader row) => row.GetString(0);

    private static FaultyDossier Faulty(DbDataReader row) =>
        new(
            row.GetString(0),
            new DossierGroup(row.GetString(1), row.GetString(2)),
            row.Time(3),
            DossierCodec.Decode<ImmutableArray<string>>(row.Bytes(4))
        );

    private static string? Cut(string? text) => text is null ? null : ColumnText.Cut(text);

    private sealed record Document(Dossier Case, DossierCertificate? Certificate);
}

/// <summary>A dossier as it is stored.</summary>
/// <param name="Version">1 for the first, and one more with each write.</param>
/// <param name="NextLook">When the clock alone may change something, or null.</param>
/// <param name="Alerts">Its alerts, at most one for each code, in the order of their codes.</param>
internal sealed record StoredDossier(
    Dossier Record,
    long Version,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    DossierCertificate? Certificate,
    ImmutableArray<PermitAlert> Alerts,
    Permit? Permit
);

/// <summary>What reports need of a dossier that was decided.</summary>
internal sealed record ProcessedDossier(
    string Key,
    DossierGroup Group,
    DossierState State,
    DateTimeOffset? InitiatedAt,
    DateTimeOffset? ReceivedAt,
    DateTimeOffset ProcessedAt,
    DateOnly? Starts,
    DateOnly? Ends,
    string? Nationality
);

/// <summary>A dossier of which the source said something that cannot be.</summary>
/// <param name="SavedAt">When the source said so.</param>
/// <param name="Faults">What is missing or cannot be.</param>
internal sealed record FaultyDossier(
    [property: JsonPropertyName("dossier")] string Key,
    DossierGroup Group,
    DateTimeOffset SavedAt,
    ImmutableArray<string> Faults
)
{
    /// <summary>Where the staff finds it.</summary>
    public string Url => DossierLinks.Of(Key);
}

/// <summary>How many dossiers of a department are in a state.</summary>
/// <param name="Group">The department; the label is that of one of its dossiers.</param>
internal sealed record DossierCount(DossierGroup Group, DossierState State, long Count);

internal static class Pages
{
    /// <summary>All pages of a list.</summary>
    /// <param name="next">Reads the page after an item, or the first.</param>
    public static async IAsyncEnumerable<ImmutableArray<T>> ReadAsync<T>(Func<T?, ValueTask<ImmutableArray<T>>> next)
        where T : class
    {
        for (T? last = null; await next(last) is { IsEmpty: false } page; last = page[^1])
        {
            yield return page;
        }
    }
}

/// <summary>What is stored of dossiers and reports: JSON, so that members can be added.</summary>
internal static class DossierCodec
{
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        // no page is made of it, and letters with accents take two bytes, not six
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static byte[] Encode<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, s_options);

    public static T Decode<T>(ReadOnlySpan<byte> bytes) =>
        JsonSerializer.Deserialize<T>(bytes, s_options)
        ?? throw new InvalidDataException($"No {typeof(T).Name} is stored.");

    /// <summary>Whether two dossiers say the same; records compare their arrays by reference.</summary>
    public static bool AreSame(Dossier one, Dossier other) => Encode(one).AsSpan().SequenceEqual(Encode(other));
}
