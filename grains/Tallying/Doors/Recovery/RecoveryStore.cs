using Actors.Privacy;

namespace Actors.Tallying.Doors;

/// <summary>Finds the scans that the log has lost, and records which readers have sent theirs again.</summary>
public sealed class RecoveryStore(
    Tables tables,
    EpochStore epochs,
    CampaignStore campaigns,
    RetentionPeriods retention,
    TimeProvider time
)
{
    private const int MaxAwaitedReaders = 1_000;

    /// <summary>Returns the time before which a missing scan is not recovered.</summary>
    /// <remarks>Retention may have deleted an older scan on purpose, and the counts would still include it.</remarks>
    public async Task<DateTimeOffset> GetOldestRecoverableTimeAsync(CancellationToken cancellationToken)
    {
        var kept = await retention.GetScanLogPeriodAsync(cancellationToken);
        return time.GetUtcNow() - (kept < RecoveryRules.MaxAge ? kept : RecoveryRules.MaxAge);
    }

    public ValueTask<bool> IsLoggedAsync(Guid eventId, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT 1 FROM tally_event WHERE event_id = @eventId",
            new { eventId },
            cancellationToken
        );

    /// <summary>Returns the summaries of those of a reader's events that are in the log, by event ID.</summary>
    public async Task<Dictionary<Guid, ScanSummary>> FindSummariesAsync(
        Guid reader,
        IEnumerable<Guid> eventIds,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<SummaryRow>(
            $"""
            SELECT event_id, reader, type, answer, effect, terms FROM tally_event
            WHERE event_id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
            """,
            new { ids = ColumnTypes.ToJson(eventIds.Select(wanted => new { wanted })) },
            cancellationToken
        );
        return rows.Where(row => row.Reader == reader).ToDictionary(row => row.EventId, row => row.ToSummary());
    }

    /// <summary>Adds one request to a reader's progress in an epoch.</summary>
    /// <param name="recovered">How many of the request's scans were missing from the log.</param>
    /// <param name="isComplete">Whether the reader has now sent all its scans.</param>
    public async Task AddProgressAsync(
        Guid reader,
        Guid epoch,
        int recovered,
        bool isComplete,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            DELETE FROM tally_recovery WHERE reader = @reader AND epoch <> @epoch;
            INSERT INTO tally_recovery (reader, epoch, recovered, is_complete)
            VALUES (@reader, @epoch, @recovered, @isComplete)
            ON CONFLICT (reader) DO UPDATE
            SET recovered = tally_recovery.recovered + excluded.recovered, is_complete = excluded.is_complete
            """,
            new
            {
                reader,
                epoch,
                recovered,
                isComplete,
            },
            cancellationToken
        );

    public async Task<RecoveryProgress> ReadProgressAsync(DatabaseEpoch epoch, CancellationToken cancellationToken)
    {
        var recovered = await tables.FindAsync<long>(
            "SELECT coalesce(sum(recovered), 0) FROM tally_recovery WHERE epoch = @Id",
            new { epoch.Id },
            cancellationToken
        );
        return new RecoveryProgress(recovered, await ListAwaitedReadersAsync(epoch, cancellationToken));
    }

    /// <summary>Returns what the database can have lost of a reader's scans, or null for nothing.</summary>
    internal async Task<PossibleLoss?> FindPossibleLossAsync(ReaderInfo reader, CancellationToken cancellationToken)
    {
        var epoch = await epochs.RefreshAsync(cancellationToken);
        var lastSync = await tables.FindAsync<DateTimeOffset?>(
            """
            SELECT CASE WHEN synced_at <= @StartedAt THEN synced_at ELSE synced_before_epoch END
            FROM tally_reader WHERE reader = @Id
            """,
            new { reader.Id, epoch.StartedAt },
            cancellationToken
        );
        var lastScan = await tables.FindAsync<DateTimeOffset?>(
            """
            SELECT received_at FROM tally_event
            WHERE campaign = @Campaign AND id < @position ORDER BY id DESC LIMIT 1
            """,
            new { reader.Campaign, position = LogPositionCounter.GetPositionAt(epoch.StartedAt) },
            cancellationToken
        );
        return RecoveryRules.GetPossibleLoss(reader, epoch, lastSync, lastScan);
    }

    private async Task<List<AwaitedReader>> ListAwaitedReadersAsync(
        DatabaseEpoch epoch,
        CancellationToken cancellationToken
    )
    {
        // The database may also have lost a reader's first contact. A new reader therefore counts without one.
        var since = epoch.StartedAt - RecoveryRules.MaxAge;
        var candidates = await tables.ListAsync<CandidateRow>(
            $"""
            SELECT l.campaign, l.reader, c.seen_at FROM tally_reader_list l
            LEFT JOIN tally_contact c ON c.campaign = l.campaign AND c.reader = l.reader
            WHERE (c.seen_at IS NULL OR c.seen_at > @since) AND NOT EXISTS (
              SELECT 1 FROM tally_recovery r WHERE r.reader = l.reader AND r.epoch = @Id AND r.is_complete)
            ORDER BY coalesce(c.seen_at, 0) DESC LIMIT {MaxAwaitedReaders}
            """,
            new { since, epoch.Id },
            cancellationToken
        );
        var awaited = new List<AwaitedReader>();
        foreach (var campaign in candidates.GroupBy(row => row.Campaign))
        {
            var contacts = campaign.ToDictionary(row => row.Reader, row => row.SeenAt);
            var readers = await campaigns.ListReadersAsync(campaign.Key, cancellationToken);
            awaited.AddRange(
                readers
                    .Where(reader =>
                        contacts.TryGetValue(reader.Id, out var seenAt) && (seenAt ?? reader.CreatedAt) > since
                    )
                    .Where(reader => CanRecover(reader, epoch))
                    .Select(reader => new AwaitedReader(campaign.Key, reader.Name))
            );
        }

        return [.. awaited.OrderBy(reader => reader.Campaign).ThenBy(reader => reader.Name)];
    }

    private bool CanRecover(ReaderInfo reader, DatabaseEpoch epoch) =>
        reader.CreatedAt <= epoch.StartedAt
        && ReaderRules.CheckCanRecordScans(reader, time.GetUtcNow()) == ReaderStatus.Usable;

    private sealed record SummaryRow(
        Guid EventId,
        Guid Reader,
        TallyEventType Type,
        ScanAnswer? Answer,
        ScanEffect Effect,
        string? Terms
    )
    {
        public ScanSummary ToSummary() =>
            ScanSummary.Create(Type, Answer, Effect, ColumnTypes.FromJsonOrNull<EntryTerms>(Terms));
    }

    private sealed record CandidateRow(string Campaign, Guid Reader, DateTimeOffset? SeenAt);
}
