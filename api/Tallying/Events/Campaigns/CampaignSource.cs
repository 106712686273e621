namespace Actors.Api.Tallying.Events;

/// <summary>Tells the platform which campaigns exist, so that access can be limited to them.</summary>
internal sealed class CampaignSource(CampaignStore store) : ICampaignSource
{
    public async Task<IReadOnlyList<string>> ListSlugsAsync(CancellationToken cancellationToken) =>
        [.. (await store.ListAsync(cancellationToken)).Select(campaign => campaign.Slug)];
}
