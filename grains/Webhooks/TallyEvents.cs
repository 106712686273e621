using Actors.Outbox;
using Actors.Tallying;

namespace Actors.Webhooks;

/// <summary>Reads the scan log from a cursor and creates webhook events for first check-ins and conflicts.</summary>
internal sealed class TallyEvents(Tables tables, SkippedItemTracker skipped)
{
    /// <summary>
    /// The SQL condition that the attendee checked in before the row <c>e</c> with another of their certificates. The
    /// test for a check-out finds the visits of version 0.1.0 that are not in the passage index yet.
    /// </summary>
    private static readonly string s_hasEarlierVisitSql = $"""
        EXISTS (SELECT 1 FROM tally_replacement r CROSS JOIN tally_event earlier
          WHERE r.replacement = coalesce(
              (SELECT replacement FROM tally_replacement own WHERE own.certificate = e.certificate), e.certificate)
            AND earlier.certificate IN (r.certificate, r.replacement) AND earlier.certificate <> e.certificate
            AND earlier.id < e.id
            AND (earlier.passage = {PassageSql.Entry}
              OR (earlier.zone IS NULL AND earlier.outcome = {(int)ScanOutcome.Left})))
        """;

    /// <summary>
    /// Converts the scans after a log position to webhook events. Also returns the cursor for the next call.
    /// </summary>
    /// <param name="end">The last log position to read. It must not be beyond the current end of the log.</param>
    /// <param name="limit">The maximum number of log rows to convert. One row can produce several events.</param>
    /// <param name="campaigns">The campaigns to read. Empty means all campaigns.</param>
    public async Task<(WebhookEvent[] Events, long Cursor)> ReadAsync(
        long after,
        long end,
        int limit,
        IReadOnlyList<string> campaigns,
        CancellationToken cancellationToken
    )
    {
        List<ScanRow> rows = [];
        var active = await ListCampaignsAsync(after, cancellationToken);
        foreach (var campaign in active.Where(slug => campaigns.Count == 0 || campaigns.Contains(slug)))
        {
            // The condition on related_event omits the passages that were copied to a replacement certificate.
            var found = await tables.ListAsync<ScanRow>(
                $"""
                SELECT {TallyLog.Columns}, id, {s_hasEarlierVisitSql} AS has_earlier_visit,
                  (SELECT data FROM tally_certificate c WHERE c.certificate = e.certificate) AS data
                FROM tally_event e WHERE campaign = @campaign AND id > @after AND id <= @end
                  AND (related_event IS NULL OR type = {PassageSql.Undo})
                  AND (conflicts IS NOT NULL OR outcome = {(int)ScanOutcome.First}
                    OR (type = {PassageSql.Entry} AND counts IS NOT NULL) OR {OpenedConflicts.LegacyCandidateSql})
                ORDER BY id LIMIT @limit
                """,
                new
                {
                    campaign,
                    after,
                    end,
                    limit,
                },
                cancellationToken
            );
            rows = [.. rows.Concat(found).OrderBy(row => row.Id).Take(limit)];
            end = rows.Count == limit ? rows[^1].Id : end;
        }

        var events = new List<WebhookEvent>();
        foreach (var row in rows)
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

        return ([.. events], end);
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
            events.Add(WebhookEvent.Create(WebhookEventTypes.FirstEntry, $"{scan.EventId}", recorded, payload));
        }

        foreach (var conflict in OpenedConflicts.GetAll(row))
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
            events.Add(WebhookEvent.Create(WebhookEventTypes.Conflict, key, recorded, payload));
        }

        return events;
    }

    /// <summary>Returns whether the row added an entry, and the certificate had none in any zone.</summary>
    private static bool IsFirstEntryOfCertificate(TallyRow row) =>
        row.State is null
            ? row.Decision.Outcome == ScanOutcome.First && !row.IsReturn
            : row is { Scan.Type: TallyEventType.Seen, Counts.Entries: > 0 }
                && row.State.Zones.Sum(visit => visit.Entries) == 1;

    /// <summary>
    /// Lists the campaigns that have scans after a log position. The scan log must be read one campaign at a time,
    /// because it has no index on the position alone.
    /// </summary>
    private ValueTask<ImmutableArray<string>> ListCampaignsAsync(long after, CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            """
            WITH RECURSIVE found (campaign) AS (
              SELECT min(campaign) FROM tally_event
              UNION ALL SELECT (SELECT min(campaign) FROM tally_event e WHERE e.campaign > found.campaign)
              FROM found WHERE found.campaign IS NOT NULL)
            SELECT campaign FROM found
            WHERE (SELECT max(id) FROM tally_event e WHERE e.campaign = found.campaign) > @after
            """,
            new { after },
            cancellationToken
        );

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
