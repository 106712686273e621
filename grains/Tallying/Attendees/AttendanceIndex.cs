using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Actors.Tallying;

/// <summary>
/// Keeps the lists of attendees and conflicts (tables <c>tally_person</c> and <c>tally_conflict</c>) up to date with
/// the certificates and the scan log.
/// </summary>
/// <remarks>
/// The lists are updated before each query instead of on each scan, so that a scan writes only one row. A campaign's
/// first query builds its lists from scratch.
/// </remarks>
public sealed class AttendanceIndex(Tables tables, AttendanceStore store, SkippedItems skipped)
{
    /// <summary>
    /// The number of scan log rows per batch. It is small because, on SQLite, scans must wait while a batch is written.
    /// </summary>
    private const int SmallBatchSize = 25;
    private const int MaxSmallBatches = 40;
    private const int LargeBatchSize = 200;
    private const int AdvisoryLockId = 10;

    private const string PersonColumnDefinitions =
        "certificate uuid, name text, email text, reference text, name_key text, search_key text, status text, "
        + "first_entry bigint, gate text";

    private readonly ConcurrentDictionary<string, SemaphoreSlim> _campaignLocks = new(StringComparer.Ordinal);

    /// <summary>Brings the campaign's lists of attendees and conflicts up to date.</summary>
    /// <param name="campaign">The slug of an existing campaign.</param>
    /// <param name="lateAfter">
    /// A duplicate scan whose upload took longer than this is treated as an offline scan.
    /// </param>
    public async Task UpdateAsync(string campaign, TimeSpan lateAfter, CancellationToken cancellationToken)
    {
        var end = await tables.FindAsync<Cursor>(
            """
            SELECT coalesce((SELECT max(change) FROM tally_certificate WHERE campaign = @campaign), 0) AS change,
              coalesce((SELECT max(id) FROM tally_event WHERE campaign = @campaign), 0) AS position
            """,
            new { campaign },
            cancellationToken
        );
        var campaignLock = _campaignLocks.GetOrAdd(campaign, static _ => new SemaphoreSlim(1));
        await campaignLock.WaitAsync(cancellationToken);
        try
        {
            for (var batchNumber = 0; ; batchNumber++)
            {
                var from = await FindCursorAsync(campaign, end, cancellationToken);
                if (from.Change >= end.Change && from.Position >= end.Position)
                {
                    break;
                }

                // Switch to large batches when there is a long backlog.
                var scanBatchSize = batchNumber < MaxSmallBatches ? SmallBatchSize : LargeBatchSize;
                var changed = await ReadBatchAsync(
                    "tally_certificate",
                    "change",
                    LargeBatchSize,
                    campaign,
                    from.Change,
                    end.Change,
                    cancellationToken
                );
                var scanned = await ReadBatchAsync(
                    "tally_event",
                    "id",
                    scanBatchSize,
                    campaign,
                    from.Position,
                    end.Position,
                    cancellationToken
                );
                var people = await LoadAttendeesAsync(
                    campaign,
                    [.. changed.Certificates.Union(scanned.Certificates)],
                    cancellationToken
                );
                await WriteAsync(
                    campaign,
                    people,
                    from,
                    new Cursor(changed.Last, scanned.Last),
                    lateAfter,
                    cancellationToken
                );
            }
        }
        finally
        {
            campaignLock.Release();
        }
    }

    /// <summary>Loads a batch of attendees, skipping any whose stored JSON is corrupt.</summary>
    private async Task<List<Attendee>> LoadAttendeesAsync(
        string campaign,
        Guid[] certificates,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await store.FindAsync(campaign, certificates, cancellationToken);
        }
        catch (JsonException)
        {
            var people = new List<Attendee>();
            foreach (var id in certificates)
            {
                await skipped.RunOrSkipAsync(nameof(AttendanceIndex), $"ticket {new MaskedUuid(id)}", async () =>
                    people.AddRange(await store.FindAsync(campaign, [id], cancellationToken))
                );
            }

            return [.. people.DistinctBy(person => person.Certificate.Id)];
        }
    }

    /// <summary>Returns the last certificate change and the last scan that have been indexed.</summary>
    /// <remarks>
    /// A campaign that has never been indexed starts at its first certificate and skips the existing scan log. No scan
    /// is missed, because indexing a certificate also reads all its scans.
    /// </remarks>
    private async Task<Cursor> FindCursorAsync(string campaign, Cursor end, CancellationToken cancellationToken) =>
        await tables.FindAsync(
            "SELECT change, place AS position FROM tally_person_cursor WHERE campaign = @campaign",
            new { campaign },
            (Cursor cursor) => (Cursor?)cursor,
            cancellationToken
        ) ?? end with { Change = 0 };

    private async Task<(IEnumerable<Guid> Certificates, long Last)> ReadBatchAsync(
        string table,
        string positionColumn,
        int size,
        string campaign,
        long after,
        long end,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<PositionRow>(
            $"""
            SELECT certificate, {positionColumn} AS place FROM {table}
            WHERE campaign = @campaign AND {positionColumn} > @after ORDER BY {positionColumn} LIMIT {size}
            """,
            new { campaign, after },
            cancellationToken
        );
        return (rows.Select(row => row.Certificate), rows is [.., var last] ? last.Place : Math.Max(after, end));
    }

    /// <summary>
    /// Writes a batch of attendees and their conflicts, and advances the index cursor. Does nothing if another process
    /// has advanced the cursor in the meantime, to avoid overwriting newer rows.
    /// </summary>
    private async Task WriteAsync(
        string campaign,
        List<Attendee> people,
        Cursor from,
        Cursor to,
        TimeSpan lateAfter,
        CancellationToken cancellationToken
    )
    {
        const string CursorUnchanged = "campaign = @campaign AND change = @change AND place = @place";
        const string IsCurrent = $"EXISTS (SELECT 1 FROM tally_person_cursor WHERE {CursorUnchanged})";
        var columns = Tables.GetColumnNames(PersonColumnDefinitions);
        var ids = $"SELECT certificate FROM {tables.JsonRowsSql("@ids", "certificate uuid")}";
        var replaced = $"SELECT certificate FROM tally_replacement WHERE replacement IN ({ids})";
        var personRows = tables.JsonRowsSql("@people", PersonColumnDefinitions);
        var conflictRows = tables.JsonRowsSql("@conflicts", "certificate uuid, event_id uuid, first_event uuid");
        var assignments = string.Join(", ", columns.Split(", ").Skip(1).Select(name => $"{name} = excluded.{name}"));
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLockId)}
            INSERT INTO tally_person_cursor (campaign, change, place) VALUES (@campaign, @change, @place)
            ON CONFLICT DO NOTHING;
            DELETE FROM tally_person WHERE certificate IN ({replaced}) AND {IsCurrent};
            INSERT INTO tally_person (campaign, {columns})
            SELECT @campaign, {columns} FROM {personRows} WHERE {IsCurrent}
            ON CONFLICT (certificate) DO UPDATE SET {assignments};
            DELETE FROM tally_conflict
            WHERE campaign = @campaign AND certificate IN ({ids} UNION {replaced}) AND {IsCurrent};
            INSERT INTO tally_conflict (campaign, certificate, event_id, first_event)
            SELECT @campaign, item.* FROM {conflictRows} WHERE {IsCurrent};
            UPDATE tally_person_cursor SET change = @nextChange, place = @nextPlace WHERE {CursorUnchanged}
            """,
            new
            {
                campaign,
                change = from.Change,
                place = from.Position,
                nextChange = to.Change,
                nextPlace = to.Position,
                ids = ColumnTypes.Json(people.Select(person => new { Certificate = person.Certificate.Id })),
                people = ColumnTypes.Json(people.Select(ToPersonRow)),
                conflicts = ColumnTypes.Json(
                    people.SelectMany(
                        person => person.GetOpenConflicts(lateAfter),
                        (person, conflict) =>
                            new
                            {
                                Certificate = person.Certificate.Id,
                                conflict.Later.EventId,
                                FirstEvent = conflict.First.EventId,
                            }
                    )
                ),
            },
            cancellationToken
        );
    }

    private static object ToPersonRow(Attendee person) =>
        new
        {
            Certificate = person.Certificate.Id,
            Name = ColumnText.Truncate(person.Name),
            Email = person.Email is { } email ? ColumnText.Truncate(email) : null,
            Reference = person.Reference is { } reference ? ColumnText.Truncate(reference) : null,
            NameKey = ColumnText.Truncate(NameKey.From(person.Name)),
            person.SearchKey,
            person.Status,
            FirstEntry = ColumnTypes.ToTicks(person.FirstEntry?.Time),
            Gate = person.FirstEntryGate,
        };

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Cursor(long Change, long Position);

    private sealed record PositionRow(Guid Certificate, long Place);
}
