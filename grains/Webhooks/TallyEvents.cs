using Actors.Outbox;
using Actors.Tallying;

namespace Actors.Webhooks;

/// <summary>Reads the scan log from a cursor and creates webhook events for first check-ins and conflicts.</summary>
internal sealed class TallyEvents(Tables tables, SkippedItemTracker skipped)
{
    private const int FirstOutcome = (int)ScanOutcome.First;
    private const int DuplicateOutcome = (int)ScanOutcome.Duplicate;
    private const int LeftOutcome = (int)ScanOutcome.Left;

    /// <summary>
    /// The SQL condition that is true if the attendee checked in earlier with a certificate that has since been
    /// replaced. There are two cases: the scan <c>e</c> is a copy of that check-in, or the attendee had already checked
    /// out.
    /// </summary>
    private static readonly string s_hasEarlierVisitSql = $"""
        EXISTS (SELECT 1 FROM tally_replacement r CROSS JOIN tally_event earlier
          WHERE r.replacement = coalesce(
              (SELECT replacement FROM tally_replacement own WHERE own.certificate = e.certificate), e.certificate)
            AND earlier.certificate = r.certificate AND earlier.id < e.id
            AND (e.related_event IS NOT NULL OR earlier.outcome = {LeftOutcome}))
        """;

    /// <summary>
    /// Converts the scans after a log position, in all campaigns, to webhook events. Also returns the cursor for the
    /// next call.
    /// </summary>
    /// <param name="end">The last log position to read. It must not be beyond the current end of the log.</param>
    /// <param name="lateAfter">
    /// A duplicate scan counts as a conflict if it was uploaded more than this long after it was made.
    /// </param>
    public async Task<(WebhookEvent[] Events, long Cursor)> ReadAsync(
        long after,
        long end,
        int limit,
        TimeSpan lateAfter,
        CancellationToken cancellationToken
    )
    {
        List<(long Place, WebhookEvent? Event)> rows = [];
        foreach (var campaign in await ListCampaignsAsync(after, cancellationToken))
        {
            var found = await tables.ListAsync(
                $"""
                SELECT id, event_id, campaign, certificate, reader_name, gate, time, outcome, first, displaced, visit,
                  (SELECT data FROM tally_certificate c WHERE c.certificate = e.certificate) AS data
                FROM tally_event e WHERE campaign = @campaign AND id > @after AND id <= @end
                  AND ((outcome = {FirstOutcome} AND NOT {s_hasEarlierVisitSql})
                    OR (outcome = {DuplicateOutcome}
                      AND (displaced IS NOT NULL OR offline OR received_at - time > @late)))
                ORDER BY id LIMIT @limit
                """,
                new
                {
                    campaign,
                    after,
                    end,
                    limit,
                    late = lateAfter.Ticks,
                },
                (ScanRow row) => (Place: row.Id, Event: CreateEventOrSkip(row)),
                cancellationToken
            );
            rows = [.. rows.Concat(found).OrderBy(row => row.Place).Take(limit)];
            end = rows.Count == limit ? rows[^1].Place : end;
        }

        return ([.. rows.Select(row => row.Event).OfType<WebhookEvent>()], end);
    }

    private WebhookEvent? CreateEventOrSkip(ScanRow row)
    {
        var position = row.Id;
        try
        {
            return CreateEvent(row);
        }
        catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
        {
            skipped.RecordSkippedItem(nameof(TallyEvents), $"the scan at position {position}", exception);
            return null;
        }
    }

    /// <summary>Creates the webhook event for a scan log row. Returns null for a re-entry after a check-out.</summary>
    private static WebhookEvent? CreateEvent(ScanRow row)
    {
        var recorded = DateTimeOffset.UnixEpoch.AddTicks(row.Id * TimeSpan.TicksPerMicrosecond);
        var campaign = row.Campaign;
        var certificate = row.Certificate;
        var scan = new PublicScan(row.EventId, row.ReaderName, row.Time);
        var decision = new ScanDecision(
            row.Outcome,
            ColumnTypes.FromJsonOrNull<FirstScan>(row.First),
            ColumnTypes.FromJsonOrNull<FirstScan>(row.Displaced)
        );
        var holder = (ColumnTypes.FromJsonOrNull<TextPair[]>(row.Data) ?? [])
            .DistinctBy(pair => pair.Key)
            .ToDictionary(pair => pair.Key, pair => pair.Value);
        if (decision.Outcome is ScanOutcome.Duplicate)
        {
            var first = PublicScan.From(decision.First);
            var later = PublicScan.From(decision.Displaced) ?? scan;
            return WebhookEvent.Create(
                WebhookEventTypes.Conflict,
                $"{scan.Id}",
                recorded,
                new
                {
                    campaign,
                    certificate,
                    holder,
                    first,
                    later,
                }
            );
        }

        return VisitRules.IsReturn(decision, ColumnTypes.FromJsonOrNull<VisitState>(row.Visit))
            ? null
            : WebhookEvent.Create(
                WebhookEventTypes.FirstEntry,
                $"{scan.Id}",
                recorded,
                new
                {
                    campaign,
                    certificate,
                    holder,
                    gate = row.Gate,
                    scan,
                }
            );
    }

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
        public static PublicScan? From(FirstScan? scan) =>
            scan is null ? null : new(scan.EventId, scan.ReaderName, scan.Time);
    }

    private sealed record ScanRow(
        long Id,
        Guid EventId,
        string Campaign,
        Guid Certificate,
        string ReaderName,
        string? Gate,
        DateTimeOffset Time,
        ScanOutcome Outcome,
        string? First,
        string? Displaced,
        string? Visit,
        string? Data
    );
}
