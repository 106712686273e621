using Orleans.Storage;

namespace Actors.Tallying.Events;

/// <summary>Stores each campaign's <see cref="CampaignLifecycle"/>. Only the campaign grain writes it.</summary>
public sealed class CampaignLifecycleStore(Tables tables)
{
    /// <summary>Returns a campaign's lifecycle. A slug that was never used is open.</summary>
    public async Task<CampaignLifecycle> GetAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.FindAsync<CampaignLifecycle>(
            """
            SELECT stage, is_archived, anonymise_at, postponed_until, archived_at FROM tally_campaign_lifecycle
            WHERE campaign = @campaign
            """,
            new { campaign },
            cancellationToken
        ) ?? new CampaignLifecycle();

    /// <summary>Returns the SQL condition that a campaign is being deleted, or has been.</summary>
    /// <param name="campaign">The SQL expression for the slug.</param>
    internal static string IsDeletedSql(string campaign) =>
        $"""
            EXISTS (SELECT 1 FROM tally_campaign_lifecycle lifecycle
              WHERE lifecycle.campaign = {campaign} AND lifecycle.stage >= {(int)CampaignStage.Deleting})
            """;

    /// <summary>
    /// Returns the SQL condition that staff have postponed a campaign's anonymisation. Whatever deletes a campaign's
    /// records by age must leave them alone meanwhile. The condition needs the parameter <c>@now</c>.
    /// </summary>
    /// <param name="campaign">The SQL expression for the slug.</param>
    internal static string IsKeptSql(string campaign) =>
        $"{campaign} IN (SELECT kept.campaign FROM tally_campaign_lifecycle kept WHERE kept.postponed_until > @now)";

    /// <exception cref="InconsistentStateException">Another activation has stored a later stage.</exception>
    internal async Task SaveAsync(string campaign, CampaignLifecycle lifecycle, CancellationToken cancellationToken)
    {
        var written = await tables.WriteAsync(
            """
            INSERT INTO tally_campaign_lifecycle (campaign, stage, is_archived, anonymise_at, postponed_until, archived_at)
            VALUES (@campaign, @stage, @isArchived, @anonymiseAt, @postponedUntil, @archivedAt)
            ON CONFLICT (campaign) DO UPDATE
            SET stage = excluded.stage, is_archived = excluded.is_archived, anonymise_at = excluded.anonymise_at,
              postponed_until = excluded.postponed_until, archived_at = excluded.archived_at
            WHERE tally_campaign_lifecycle.stage <= excluded.stage
            """,
            new
            {
                campaign,
                stage = (int)lifecycle.Stage,
                isArchived = lifecycle.IsArchived,
                anonymiseAt = ColumnTypes.ToTicks(lifecycle.AnonymiseAt),
                postponedUntil = ColumnTypes.ToTicks(lifecycle.PostponedUntil),
                archivedAt = ColumnTypes.ToTicks(lifecycle.ArchivedAt),
            },
            cancellationToken
        );
        if (written == 0)
        {
            throw new InconsistentStateException("Write conflict: another activation has closed this campaign.");
        }
    }
}
