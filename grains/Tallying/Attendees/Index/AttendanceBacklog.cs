namespace Actors.Tallying.Attendees;

/// <summary>Finds the scans and certificate changes that <see cref="AttendanceIndex"/> has not processed yet.</summary>
public sealed class AttendanceBacklog(Tables tables)
{
    /// <summary>
    /// The SQL <c>WITH</c> clause that defines <c>found</c>: one row per campaign that has certificates, plus a final
    /// null row. It jumps from campaign to campaign in the index (a skip scan), instead of reading every certificate.
    /// </summary>
    private const string WithCampaignsSql = """
        WITH RECURSIVE found (campaign) AS (
          SELECT min(campaign) FROM tally_certificate
          UNION ALL SELECT (SELECT min(campaign) FROM tally_certificate c WHERE c.campaign > found.campaign)
          FROM found WHERE found.campaign IS NOT NULL)
        """;

    /// <summary>Returns the campaigns whose lists of attendees and conflicts are not up to date.</summary>
    public ValueTask<ImmutableArray<string>> ListOutdatedCampaignsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            $"""
            {WithCampaignsSql}
            SELECT found.campaign FROM found LEFT JOIN tally_attendee_cursor done ON done.campaign = found.campaign
            WHERE NOT {CampaignLifecycleStore.IsDeletedSql("found.campaign")} AND (
              (SELECT max(change) FROM tally_certificate c WHERE c.campaign = found.campaign)
                > coalesce(done.change, 0)
              OR (SELECT max(id) FROM tally_event e WHERE e.campaign = found.campaign) > done.place)
            """,
            parameters: null,
            cancellationToken
        );

    internal ValueTask<bool> IsDeletedAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"SELECT {CampaignLifecycleStore.IsDeletedSql("@campaign")}",
            new { campaign },
            cancellationToken
        );

    /// <summary>
    /// Returns the total number of a campaign's certificate changes and scans after a cursor. It counts at most
    /// <paramref name="limit"/> of each.
    /// </summary>
    internal ValueTask<long> CountChangesAndScansAsync(
        string campaign,
        AttendanceCursor after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync<long>(
            $"""
            SELECT (SELECT count(*) FROM (SELECT 1 FROM tally_certificate
                WHERE campaign = @campaign AND change > @Change ORDER BY change LIMIT {limit}) AS changes)
              + (SELECT count(*) FROM (SELECT 1 FROM tally_event
                WHERE campaign = @campaign AND id > @Position ORDER BY id LIMIT {limit}) AS scans)
            """,
            new
            {
                campaign,
                after.Change,
                after.Position,
            },
            cancellationToken
        );
}
