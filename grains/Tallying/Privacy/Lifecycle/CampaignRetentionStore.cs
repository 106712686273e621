using System.Runtime.CompilerServices;

namespace Actors.Tallying.Privacy;

/// <summary>Reads the dates from which retention decides what to anonymise.</summary>
internal sealed class CampaignRetentionStore(Tables tables)
{
    private const int PageSize = 2_000;

    /// <summary>
    /// Returns when the campaign last had a scan, a changed certificate or a reader online. Erasing an attendee does not
    /// count as use.
    /// </summary>
    public async Task<DateTimeOffset> GetLastUseAsync(string campaign, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<LastUseRow>(
            $"""
            SELECT
              (SELECT id FROM tally_event WHERE campaign = @campaign AND type <> {(int)TallyEventType.Revoked}
                ORDER BY id DESC LIMIT 1) AS scan,
              (SELECT change FROM tally_certificate WHERE campaign = @campaign AND NOT erased
                ORDER BY change DESC LIMIT 1) AS change,
              coalesce((SELECT max(seen_at) FROM tally_contact WHERE campaign = @campaign), 0) AS seen_at
            """,
            new { campaign },
            cancellationToken
        );
        var (scan, change, seenAt) = rows[0];
        var writtenAt = LogPositionCounter.GetTimeAt(Math.Max(scan ?? 0, change ?? 0));
        return writtenAt > seenAt ? writtenAt : seenAt;
    }

    /// <summary>Returns, page by page, the certificates that have personal data and last changed before a time.</summary>
    public async IAsyncEnumerable<ImmutableArray<RetainedTicket>> ReadTicketsAsync(
        string campaign,
        DateTimeOffset changedBefore,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var after = 0L;
        while (true)
        {
            var page = await tables.ListAsync<RetainedTicket>(
                $"""
                SELECT certificate, change, revision, revoked, validity_start, validity_end, ticket_type, session_id
                FROM tally_certificate
                WHERE campaign = @campaign AND change > @after AND change < @before AND NOT erased
                ORDER BY change LIMIT {PageSize}
                """,
                new
                {
                    campaign,
                    after,
                    before = LogPositionCounter.GetPositionAt(changedBefore),
                },
                cancellationToken
            );
            if (page.IsEmpty)
            {
                yield break;
            }

            yield return page;
            after = page[^1].Change;
        }
    }

    private sealed record LastUseRow(long? Scan, long? Change, DateTimeOffset SeenAt);
}
