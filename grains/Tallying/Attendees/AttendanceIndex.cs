using System.Collections.Concurrent;

namespace Actors.Tallying;

/// <summary>
/// Keeps the lists of attendees and conflicts (tables <c>tally_person</c> and <c>tally_conflict</c>) up to date with
/// the certificates and the scan log.
/// </summary>
/// <remarks>
/// To keep scans fast, a scan does not update these tables. <see cref="AttendanceIndexer"/> does so in the background.
/// Before each query, <see cref="TryCatchUpAsync"/> adds the changes made since that job last ran.
/// </remarks>
public sealed class AttendanceIndex(
    Tables tables,
    AttendanceStore store,
    AttendanceBacklog backlog,
    SkippedItemTracker skipped
)
{
    /// <summary>
    /// The most scans and certificate changes that <see cref="TryCatchUpAsync"/> always indexes itself. It works on a
    /// larger backlog only while nothing else does.
    /// </summary>
    internal const int MaxCatchUpBacklog = 2_000;

    /// <summary>
    /// The most batches that <see cref="TryCatchUpAsync"/> runs. Without a limit, a running import could keep it busy.
    /// </summary>
    private const int MaxCatchUpBatches = 50;
    private const int ScansPerRead = 1_000;
    private const int AdvisoryLockId = 10;

    private const string PersonColumnDefinitions =
        "certificate uuid, name text, email text, reference text, name_key text, search_key text, status text, "
        + "first_entry bigint, gate text";

    private readonly ConcurrentDictionary<string, SemaphoreSlim> _campaignLocks = new(StringComparer.Ordinal);

    /// <summary>The cursor of each campaign with a large backlog, when a query last looked at it.</summary>
    private readonly ConcurrentDictionary<string, AttendanceCursor> _lastSeenCursors = new(StringComparer.Ordinal);

    /// <summary>
    /// Brings the campaign's lists of attendees and conflicts up to date, or does a bounded part of that work.
    /// </summary>
    /// <remarks>
    /// A large backlog is left to the background job as long as the cursor moves between calls, because two writers
    /// would discard each other's batches. The cursor stands still while the job is paused, and during an upgrade in
    /// which no silo runs the job yet.
    /// </remarks>
    /// <param name="campaign">The slug of an existing campaign.</param>
    /// <param name="lateAfter">
    /// A duplicate scan counts as a conflict if it was uploaded more than this long after it was made.
    /// </param>
    /// <returns>
    /// True if the lists reflect everything that was stored before the call. False if they are still behind and must
    /// not be shown. In that case, call this method again later.
    /// </returns>
    public async Task<bool> TryCatchUpAsync(string campaign, TimeSpan lateAfter, CancellationToken cancellationToken)
    {
        var update = await StartUpdateAsync(campaign, cancellationToken);
        var cursor = await GetIndexedPositionsAsync(update, cancellationToken);
        var pending = await backlog.CountChangesAndScansAsync(
            campaign,
            cursor,
            MaxCatchUpBacklog + 1,
            cancellationToken
        );
        if (pending > MaxCatchUpBacklog && _lastSeenCursors.TryGetValue(campaign, out var seen) && seen != cursor)
        {
            _lastSeenCursors[campaign] = cursor;
            return false;
        }

        var isCurrent = pending == 0;
        for (var batch = 0; !isCurrent && batch < MaxCatchUpBatches; batch++)
        {
            isCurrent = await IndexNextBatchAsync(update, lateAfter, cancellationToken);
        }

        if (isCurrent)
        {
            _lastSeenCursors.TryRemove(campaign, out _);
        }
        else
        {
            // The next call must not mistake this call's progress for the work of the background job.
            _lastSeenCursors[campaign] = await GetIndexedPositionsAsync(update, cancellationToken);
        }

        return isCurrent;
    }

    internal async Task<AttendanceUpdate> StartUpdateAsync(string campaign, CancellationToken cancellationToken)
    {
        var endPosition = await tables.FindAsync<long>(
            "SELECT coalesce(max(id), 0) FROM tally_event WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );
        return new AttendanceUpdate(campaign, endPosition);
    }

    /// <summary>Indexes the next batch of an update, and returns whether the update is finished.</summary>
    internal async Task<bool> IndexNextBatchAsync(
        AttendanceUpdate update,
        TimeSpan lateAfter,
        CancellationToken cancellationToken
    )
    {
        var campaignLock = _campaignLocks.GetOrAdd(update.Campaign, static _ => new SemaphoreSlim(1));
        await campaignLock.WaitAsync(cancellationToken);
        try
        {
            var from = await GetIndexedPositionsAsync(update, cancellationToken);
            var changed = await ReadChangesAsync(update, from.Change, cancellationToken);
            var scanned = await ReadScansAsync(update, from.Position, cancellationToken);
            var to = new AttendanceCursor(changed.LastPosition, scanned.LastPosition);
            if (to == from)
            {
                return true;
            }

            Guid[] certificates = [.. changed.Certificates.Union(scanned.Certificates)];
            var people = await LoadAttendeesAsync(update.Campaign, certificates, cancellationToken);
            if (!await TryWriteBatchAsync(update.Campaign, people, from, to, lateAfter, cancellationToken))
            {
                return false;
            }

            update.RecordIndexedBatch(certificates, people);
            return changed.IsLast && scanned.IsLast;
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

    /// <summary>
    /// Returns the positions up to which the campaign's certificate changes and scans have been indexed.
    /// </summary>
    /// <remarks>
    /// A campaign that has never been indexed starts at its first certificate and skips the existing scan log. No scan
    /// is missed, because indexing a certificate also reads all its scans.
    /// </remarks>
    private async Task<AttendanceCursor> GetIndexedPositionsAsync(
        AttendanceUpdate update,
        CancellationToken cancellationToken
    ) =>
        await tables.FindAsync<AttendanceCursor>(
            "SELECT change, place AS position FROM tally_person_cursor WHERE campaign = @Campaign",
            new { update.Campaign },
            cancellationToken
        ) ?? new AttendanceCursor(Change: 0, update.EndPosition);

    /// <summary>Reads the next batch of changed certificates.</summary>
    /// <remarks>
    /// Unlike <see cref="ReadScansAsync"/>, this method does not stop at a position fixed when the update started. An
    /// edit moves a certificate to the end of the order, so stopping early could miss that certificate altogether.
    /// </remarks>
    private async Task<CertificateBatch> ReadChangesAsync(
        AttendanceUpdate update,
        long after,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<SourceRow>(
            """
            SELECT certificate, change AS position FROM tally_certificate
            WHERE campaign = @Campaign AND change > @after ORDER BY change LIMIT @ChangeBatchSize
            """,
            new
            {
                update.Campaign,
                after,
                update.ChangeBatchSize,
            },
            cancellationToken
        );
        var lastPosition = rows is [.., var last] ? last.Position : after;
        return new CertificateBatch(
            rows.Select(row => row.Certificate),
            lastPosition,
            rows.Length < update.ChangeBatchSize
        );
    }

    /// <summary>
    /// Reads the next batch of scans and returns their certificates. Skips certificates that the update has already
    /// indexed.
    /// </summary>
    private async Task<CertificateBatch> ReadScansAsync(
        AttendanceUpdate update,
        long after,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<SourceRow>(
            $"""
            SELECT certificate, id AS position FROM tally_event
            WHERE campaign = @Campaign AND id > @after AND id <= @EndPosition ORDER BY id LIMIT {ScansPerRead}
            """,
            new
            {
                update.Campaign,
                after,
                update.EndPosition,
            },
            cancellationToken
        );
        var certificates = new HashSet<Guid>();
        foreach (var row in rows.Where(scan => !update.HasIndexed(scan.Certificate)))
        {
            certificates.Add(row.Certificate);
            if (certificates.Count == update.ScanBatchSize)
            {
                return new CertificateBatch(certificates, row.Position, IsLast: false);
            }
        }

        return rows.Length == ScansPerRead
            ? new CertificateBatch(certificates, rows[^1].Position, IsLast: false)
            : new CertificateBatch(certificates, Math.Max(after, update.EndPosition), IsLast: true);
    }

    /// <summary>
    /// Writes a batch of attendees and their conflicts, and advances the index cursor. Does nothing and returns false
    /// if another process has advanced the cursor in the meantime, to avoid overwriting newer rows.
    /// </summary>
    private async Task<bool> TryWriteBatchAsync(
        string campaign,
        List<Attendee> people,
        AttendanceCursor from,
        AttendanceCursor to,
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
        var advanced = await tables.WriteAsync<int>(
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
            UPDATE tally_person_cursor SET change = @nextChange, place = @nextPlace WHERE {CursorUnchanged} RETURNING 1
            """,
            new
            {
                campaign,
                change = from.Change,
                place = from.Position,
                nextChange = to.Change,
                nextPlace = to.Position,
                ids = ColumnTypes.ToJson(people.Select(person => new { Certificate = person.Certificate.Id })),
                people = ColumnTypes.ToJson(people.Select(ToPersonRow)),
                conflicts = ColumnTypes.ToJson(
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
        return !advanced.IsEmpty;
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

    /// <summary>A certificate change or a scan.</summary>
    private sealed record SourceRow(Guid Certificate, long Position);

    private sealed record CertificateBatch(IEnumerable<Guid> Certificates, long LastPosition, bool IsLast);
}
