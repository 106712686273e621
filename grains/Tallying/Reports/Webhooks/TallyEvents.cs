using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Tallying.Reports;

/// <summary>Reads the scan log from a webhook's cursors and creates webhook events for first check-ins and conflicts.</summary>
internal sealed class TallyEvents(Tables tables, WithheldRecords withheld, SkippedItemTracker skipped) : IWebhookFeed
{
    /// <summary>A certificate was admitted for the first time.</summary>
    public const string FirstEntryType = "tally.first_entry";

    /// <summary>An entry was admitted although it should have been refused, typically by an offline reader.</summary>
    public const string ConflictType = "tally.conflict";

    /// <summary>
    /// The SQL condition that the attendee checked in before the row <c>e</c> with another of their certificates.
    /// </summary>
    private static readonly string s_hasEarlierVisitSql = $"""
        EXISTS (SELECT 1 FROM tally_certificate other CROSS JOIN tally_event earlier
          WHERE {TicketSql.BelongsTo("other", TicketSql.TicketIdOf("e.certificate"))}
            AND other.certificate <> e.certificate AND earlier.certificate = other.certificate
            AND earlier.id < e.id AND earlier.passage = {PassageSql.Entry})
        """;

    public string SignalName => TallySignals.Scans;

    public string ItemName => "scans";

    public string TypePrefix => "tally.";

    public string SelectEndsSql => TallyLog.SelectCampaignEndsSql;

    public ValueTask<string?> GetLogVersionAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<string>(PartitionedLog.SelectVersionSql, parameters: null, cancellationToken);

    public ValueTask<ImmutableArray<UnreadRange>> ListUnreadAsync(string hook, CancellationToken cancellationToken) =>
        tables.ListAsync<UnreadRange>(
            $"""
            SELECT ends.campaign, coalesce(c.place, 0) AS after, ends.place AS up_to
            FROM webhook w CROSS JOIN ({TallyLog.SelectCampaignEndsSql}) AS ends
            LEFT JOIN webhook_cursor c ON c.hook = w.id AND c.campaign = ends.campaign
            WHERE w.id = @hook AND ends.place > coalesce(c.place, 0)
            """,
            new { hook },
            cancellationToken
        );

    public async Task<WebhookFeedBatch> ReadAsync(
        ImmutableArray<UnreadRange> unread,
        int limit,
        IReadOnlyList<string> campaigns,
        CancellationToken cancellationToken
    )
    {
        List<ScanRow> rows = [];
        var end = long.MaxValue;
        var real = unread.Where(part => !SampleIds.IsSample(part.Campaign));
        foreach (var part in real.Where(part => campaigns.Count == 0 || campaigns.Contains(part.Campaign)))
        {
            var found = await ReadRowsAsync(part with { UpTo = Math.Min(part.UpTo, end) }, limit, cancellationToken);
            rows = [.. rows.Concat(found).OrderBy(row => row.Id)];
            if (rows.Count >= limit)
            {
                // Cut by position and not by count, because all cursors move to this position.
                end = rows[limit - 1].Id;
                rows.RemoveAll(row => row.Id > end);
            }
        }

        var cursors = unread
            .Where(part => part.After < end)
            .Select(part => new WebhookCursor(part.Campaign, Math.Min(part.UpTo, end)));
        var remaining = unread
            .Where(part => part.UpTo > end)
            .Select(part => part with { After = Math.Max(part.After, end) });
        return new WebhookFeedBatch(CreateEvents(rows), [.. cursors], [.. remaining]);
    }

    /// <remarks>The condition on <c>related_event</c> omits the passages that were copied to a replacement.</remarks>
    private ValueTask<ImmutableArray<ScanRow>> ReadRowsAsync(
        UnreadRange part,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ScanRow>(
            $"""
            SELECT {TallyLog.Columns}, id, {s_hasEarlierVisitSql} AS has_earlier_visit,
              (SELECT data FROM tally_certificate c WHERE c.certificate = e.certificate) AS data
            FROM tally_event e WHERE campaign = @Campaign AND id > @After AND id <= @UpTo
              AND (related_event IS NULL OR type = {PassageSql.Undo})
              AND (conflicts IS NOT NULL OR (type = {PassageSql.Entry} AND counts IS NOT NULL))
            ORDER BY id LIMIT @limit
            """,
            new
            {
                part.Campaign,
                part.After,
                part.UpTo,
                limit,
            },
            cancellationToken
        );

    private WebhookEvent[] CreateEvents(List<ScanRow> rows)
    {
        var events = new List<WebhookEvent>();
        foreach (var row in rows.Where(row => !withheld.Contains(ErasureKeys.AttendeeKind, row.Certificate)))
        {
            try
            {
                events.AddRange(CreateEvents(row));
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                skipped.RecordSkippedItem(nameof(TallyEvents), $"the scan at position {row.Id}", exception);
            }
        }

        return [.. events];
    }

    private static List<WebhookEvent> CreateEvents(ScanRow stored)
    {
        var row = stored.ToTallyRow();
        var recorded = LogPositionCounter.GetTimeAt(row.Position);
        var scan = row.Scan;
        var holder = (ColumnTypes.FromJsonOrNull<TextPair[]>(stored.Data) ?? [])
            .DistinctBy(pair => pair.Key)
            .ToDictionary(pair => pair.Key, pair => pair.Value);
        var events = new List<WebhookEvent>();
        if (IsFirstEntryOfCertificate(row) && !stored.HasEarlierVisit)
        {
            var payload = new
            {
                scan.Campaign,
                row.Certificate,
                holder,
                scan.Gate,
                Scan = new PublicScan(scan.EventId, scan.ReaderName, scan.Time),
                Zone = scan.ZoneId,
            };
            events.Add(WebhookEvent.Create(FirstEntryType, $"{scan.EventId}", recorded, payload));
        }

        foreach (var conflict in row.OpenedConflicts)
        {
            var payload = new
            {
                scan.Campaign,
                row.Certificate,
                holder,
                First = PublicScan.From(conflict.Earlier ?? conflict.Entry),
                Later = PublicScan.From(conflict.Entry),
                conflict.Zone,
                Reason = JsonNamingPolicy.KebabCaseLower.ConvertName(conflict.Reason.ToString()),
            };
            var key = $"{scan.EventId} {conflict.Entry.EventId}";
            events.Add(WebhookEvent.Create(ConflictType, key, recorded, payload));
        }

        return events;
    }

    /// <summary>Returns whether the row added an entry, and the certificate had none in any zone.</summary>
    private static bool IsFirstEntryOfCertificate(TallyRow row) =>
        row is { Scan.Type: TallyEventType.Seen, Counts.Entries: > 0 }
        && row.State!.Zones.Sum(visit => visit.Entries) == 1;

    /// <summary>
    /// A scan in a webhook payload. The reader is identified by name, because its UUID is a credential.
    /// </summary>
    private sealed record PublicScan(Guid Id, string Reader, DateTimeOffset Time)
    {
        public static PublicScan From(FirstScan scan) => new(scan.EventId, scan.ReaderName, scan.Time);
    }

    private sealed record ScanRow : TallyEventRow
    {
        public required string? Data { get; init; }

        public required bool HasEarlierVisit { get; init; }
    }
}
