using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>
/// Repeats the erasure of campaigns that have new rows. A write can be under way when a campaign is closed.
/// </summary>
internal sealed class ErasureRepeater(CampaignErasureStore erasureStore, ErasureStore erasures)
{
    public async Task RepeatAsync(CancellationToken cancellationToken)
    {
        foreach (var (campaign, stage) in await erasureStore.ListWithNewRowsAsync(cancellationToken))
        {
            var erasure = stage == CampaignStage.Deleted ? CampaignErasure.Deletion : CampaignErasure.Anonymisation;
            await erasures.RequestAsync(CampaignErasureKinds.Get(erasure), campaign, cancellationToken);
        }
    }
}
