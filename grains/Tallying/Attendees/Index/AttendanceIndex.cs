using System.Collections.Concurrent;

namespace Actors.Tallying.Attendees;

/// <summary>
/// Keeps the lists of attendees and conflicts (the tables that <see cref="AttendanceWriter"/> writes) up to date with
/// the certificates and the scan log.
/// </summary>
/// <remarks>
/// To keep scans fast, a scan does not update these tables. <see cref="AttendanceIndexer"/> does so in the background.
/// Before each query, <see cref="TryCatchUpAsync"/> adds the changes made since that job last ran.
/// </remarks>
public sealed class AttendanceIndex(
    Tables tables,
    Totals totals,
    AttendanceStore store,
    AttendanceBacklog backlog,
    BulkWriteSize writeSize,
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

    /// <summary>The length of metadata that needs about as much memory as one scan.</summary>
    private const int MetadataLengthPerScan = 2_000;

    private readonly AttendeeChangeReader _reader = new(tables, store, skipped);
    private readonly AttendanceWriter _writer = new(tables, totals);
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _campaignLocks = new(StringComparer.Ordinal);

    /// <summary>The cursor of each campaign with a large backlog, when a query last looked at it.</summary>
    private readonly ConcurrentDictionary<string, AttendanceCursor> _lastSeenCursors = new(StringComparer.Ordinal);

    /// <summary>
    /// Brings the campaign's lists of attendees and conflicts up to date, or does a bounded part of that work.
    /// </summary>
    /// <remarks>
    /// A large backlog is left to the background job as long as the cursor moves between calls, because two writers
    /// would discard each other's batches. The cursor stands still while the job is paused.
    /// </remarks>
    /// <param name="campaign">The slug of an existing campaign.</param>
    /// <returns>
    /// True if the lists reflect everything that was stored before the call. False if they are still behind and must
    /// not be shown. In that case, call this method again later.
    /// </returns>
    public async Task<bool> TryCatchUpAsync(string campaign, CancellationToken cancellationToken)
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
            isCurrent = await IndexNextBatchAsync(update, cancellationToken);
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
    internal async Task<bool> IndexNextBatchAsync(AttendanceUpdate update, CancellationToken cancellationToken)
    {
        var campaignLock = _campaignLocks.GetOrAdd(update.Campaign, static _ => new SemaphoreSlim(1));
        await campaignLock.WaitAsync(cancellationToken);
        try
        {
            var from = await GetIndexedPositionsAsync(update, cancellationToken);
            update.StartBatch(from);
            var changed = await ReadChangesAsync(update, from.Change, cancellationToken);
            var scanned = await ReadScansAsync(update, from.Position, cancellationToken);
            var to = new AttendanceCursor(changed.LastPosition, scanned.LastPosition);
            if (to == from)
            {
                return true;
            }

            var scans = await _reader.ReadScansAsync(update.Campaign, from.Position, to.Position, cancellationToken);
            var changes = await _reader.ReadChangesAsync(
                update.Campaign,
                changed.Certificates,
                [.. scans.Where(scan => scanned.Certificates.Contains(scan.Certificate))],
                cancellationToken
            );
            if (!await _writer.TryWriteAsync(update.Campaign, changes, from, to, cancellationToken))
            {
                return false;
            }

            update.RecordIndexedBatch(to, changes);
            return changed.IsLast && scanned.IsLast;
        }
        finally
        {
            campaignLock.Release();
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
            "SELECT change, place AS position FROM tally_attendee_cursor WHERE campaign = @Campaign",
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
        var limit = update.HasFewScans ? writeSize.Current : update.ChangeBatchSize;
        var rows = await tables.ListAsync<ChangeRow>(
            $"""
            SELECT certificate, change AS position, CAST(length(metadata) / {MetadataLengthPerScan} + coalesce(
              (SELECT max(number) FROM tally_event e WHERE e.certificate = c.certificate), 0) AS bigint) AS weight
            FROM tally_certificate c WHERE campaign = @Campaign AND change > @after ORDER BY change LIMIT @limit
            """,
            new
            {
                update.Campaign,
                after,
                limit,
            },
            cancellationToken
        );

        // A batch exceeds the usual size only as long as its certificates are cheap to load.
        var certificates = new HashSet<Guid>();
        var weight = 0L;
        foreach (var row in rows)
        {
            weight += row.Weight;
            if (certificates.Count >= update.ChangeBatchSize && weight > AttendanceUpdate.TargetRowsPerBatch)
            {
                return new CertificateBatch(certificates, after, IsLast: false);
            }

            certificates.Add(row.Certificate);
            after = row.Position;
        }

        return new CertificateBatch(certificates, after, IsLast: rows.Length < limit);
    }

    /// <summary>
    /// Reads the next batch of scans and returns their certificates. Skips refusals, and certificates that the update
    /// has already rebuilt.
    /// </summary>
    private async Task<CertificateBatch> ReadScansAsync(
        AttendanceUpdate update,
        long after,
        CancellationToken cancellationToken
    )
    {
        if (update.ScanPage?.Contains(after) is not true)
        {
            update.ScanPage = await ReadScanPageAsync(update, after, cancellationToken);
        }

        var rows = update.ScanPage.Rows;
        var certificates = new HashSet<Guid>();
        foreach (
            var row in rows.Where(scan =>
                scan.Position > after && scan.HasEffect && !update.HasRebuilt(scan.Certificate)
            )
        )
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

    private async Task<ScanPage> ReadScanPageAsync(
        AttendanceUpdate update,
        long after,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<ScanPage.Row>(
            $"""
            SELECT certificate, id AS position, {AttendeeChangeReader.HasEffectSql} AS has_effect FROM tally_event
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
        return new ScanPage(after, rows);
    }

    private sealed record ChangeRow(Guid Certificate, long Position, long Weight);

    private sealed record CertificateBatch(HashSet<Guid> Certificates, long LastPosition, bool IsLast);
}
