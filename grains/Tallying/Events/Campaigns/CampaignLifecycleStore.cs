using Orleans.Storage;

namespace Actors.Tallying.Events;

/// <summary>Stores each campaign's <see cref="CampaignLifecycle"/>. Only the campaign grain writes it.</summary>
public sealed class CampaignLifecycleStore(Tables tables)
{
    /// <summary>Returns a campaign's lifecycle. A slug that was never used is open.</summary>
    public async Task<CampaignLifecycle> GetAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.FindAsync<CampaignLifecycle>(
            """
            SELECT stage, is_archived, anonymise_at, postponed_until FROM tally_campaign_lifecycle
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

    /// <exception cref="InconsistentStateException">Another activation has stored a later stage.</exception>
    internal async Task SaveAsync(string campaign, CampaignLifecycle lifecycle, CancellationToken cancellationToken)
    {
        var written = await tables.WriteAsync(
            """
            INSERT INTO tally_campaign_lifecycle (campaign, stage, is_archived, anonymise_at, postponed_until)
            VALUES (@campaign, @stage, @isArchived, @anonymiseAt, @postponedUntil)
            ON CONFLICT (campaign) DO UPDATE
            SET stage = excluded.stage, is_archived = excluded.is_archived, anonymise_at = excluded.anonymise_at,
              postponed_until = excluded.postponed_until
            WHERE tally_campaign_lifecycle.stage <= excluded.stage
            """,
            new
            {
                campaign,
                stage = (int)lifecycle.Stage,
                isArchived = lifecycle.IsArchived,
                anonymiseAt = ColumnTypes.ToTicks(lifecycle.AnonymiseAt),
                postponedUntil = ColumnTypes.ToTicks(lifecycle.PostponedUntil),
            },
            cancellationToken
        );
        if (written == 0)
        {
            throw new InconsistentStateException("Write conflict: another activation has closed this campaign.");
        }
    }
}
