using System.Data.Common;
using Actors.Operations;
using Actors.Tallying;

namespace Actors.Webhooks;

/// <summary>First entries and conflicts of all campaigns, read from the log of scans by a cursor.</summary>
internal sealed class TallyEvents(Tables tables, SkippedItems skipped)
{
    /// <summary>The entry was moved from a replaced code, or its holder had left with one.</summary>
    private static readonly string s_cameBefore = $"""
        EXISTS (SELECT 1 FROM tally_replacement r CROSS JOIN tally_event earlier
          WHERE r.replacement = coalesce((SELECT replacement FROM tally_replacement own WHERE own.certificate = e.certificate), e.certificate)
            AND earlier.certificate = r.certificate AND earlier.id < e.id AND (e.related_event IS NOT NULL OR earlier.outcome = {(int)
            ScanOutcome.Left}))
        """;

    /// <summary>The events of the rows after a cursor, in the log's order, and the cursor to go on from.</summary>
    /// <param name="end">A place that the log has reached; later rows are left out.</param>
    /// <param name="lateAfter">A duplicate received this long after it was made is a conflict, as in the campaign's list.</param>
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
                  (SELECT data FROM tally_certificate c WHERE c.certificate = e.certificate)
                FROM tally_event e WHERE campaign = @campaign AND id > @after AND id <= @end AND ((outcome = {(int)
                    ScanOutcome.First} AND NOT {s_cameBefore})
                  OR (outcome = {(int)
                    ScanOutcome.Duplicate} AND (displaced IS NOT NULL OR offline OR received_at - time > @late)))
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
                row => (Place: row.GetInt64(0), Event: ReadOrSkip(row)),
                cancellationToken
            );
            rows = [.. rows.Concat(found).OrderBy(row => row.Place).Take(limit)];
            end = rows.Count == limit ? rows[^1].Place : end;
        }

        return ([.. rows.Select(row => row.Event).OfType<WebhookEvent>()], end);
    }

    private WebhookEvent? ReadOrSkip(DbDataReader row)
    {
        var position = row.GetInt64(0);
        try
        {
            return Read(row);
        }
        catch (Exception failure) when (Failures.IsBadItem(failure))
        {
            skipped.Add(nameof(TallyEvents), $"the scan at position {position}", failure);
            return null;
        }
    }

    /// <summary>Null for somebody who comes back after an exit.</summary>
    private static WebhookEvent? Read(DbDataReader row)
    {
        var recorded = DateTimeOffset.UnixEpoch.AddTicks(row.GetInt64(0) * TimeSpan.TicksPerMicrosecond);
        var (campaign, certificate, scan) = (
            row.GetString(2),
            row.Uuid(3),
            new PublicScan(row.Uuid(1), row.GetString(4), row.Time(6))
        );
        var decision = new ScanDecision(
            (ScanOutcome)row.GetInt32(7),
            row.JsonOrNull<FirstScan>(8),
            row.JsonOrNull<FirstScan>(9)
        );
        var holder = (row.JsonOrNull<TextPair[]>(11) ?? [])
            .DistinctBy(pair => pair.Key)
            .ToDictionary(pair => pair.Key, pair => pair.Value);
        if (decision.Outcome is ScanOutcome.Duplicate)
        {
            var (first, later) = (PublicScan.Of(decision.First), PublicScan.Of(decision.Displaced) ?? scan);
            return WebhookEvent.Of(
                WebhookEvent.Conflict,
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

        return VisitRules.IsReturn(decision, row.JsonOrNull<VisitState>(10))
            ? null
            : WebhookEvent.Of(
                WebhookEvent.FirstEntry,
                $"{scan.Id}",
                recorded,
                new
                {
                    campaign,
                    certificate,
                    holder,
                    gate = row.TextOrNull(5),
                    scan,
                }
            );
    }

    /// <summary>Those with rows after a place. The log is indexed by campaign and place, not by place alone.</summary>
    private ValueTask<ImmutableArray<string>> ListCampaignsAsync(long after, CancellationToken cancellationToken) =>
        tables.ListAsync(
            """
            WITH RECURSIVE found (campaign) AS (
              SELECT min(campaign) FROM tally_event
              UNION ALL SELECT (SELECT min(campaign) FROM tally_event e WHERE e.campaign > found.campaign) FROM found WHERE found.campaign IS NOT NULL)
            SELECT campaign FROM found WHERE (SELECT max(id) FROM tally_event e WHERE e.campaign = found.campaign) > @after
            """,
            new { after },
            row => row.GetString(0),
            cancellationToken
        );

    /// <summary>A scan with its reader's name in place of the uuid, which is a key.</summary>
    private sealed record PublicScan(Guid Id, string Reader, DateTimeOffset Time)
    {
        public static PublicScan? Of(FirstScan? scan) =>
            scan is null ? null : new(scan.EventId, scan.ReaderName, scan.Time);
    }
}
