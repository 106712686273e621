using Actors.Api.StaffConsole.Components;

namespace Actors.Api.StaffConsole.Tallying.Events;

/// <summary>Offers the campaigns that are not archived.</summary>
internal sealed class CampaignChoices(CampaignService tally) : ICampaignChoices
{
    private const int MaxListed = 1_000;

    public async Task<IReadOnlyList<CampaignChoice>> ListAsync(Caller caller, CancellationToken cancellationToken)
    {
        var page = await tally.ListCampaignsAsync(caller, new(Limit: MaxListed), archived: false, cancellationToken);
        return [.. page.Items.Select(campaign => new CampaignChoice(campaign.Slug, campaign.Name))];
    }
}
