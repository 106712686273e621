namespace Actors.Api.Tallying.Events;

/// <summary>Checks whether a campaign still accepts a change by staff.</summary>
/// <remarks>
/// The grains refuse writes to a closed campaign themselves. These checks give staff the reason. Archiving is enforced
/// only here, because readers must still be able to upload their scans and walk-ins.
/// </remarks>
public static class CampaignChecks
{
    /// <exception cref="ProblemException">The campaign does not exist or is being deleted.</exception>
    public static async Task<CampaignInfo> GetCampaignOrThrowAsync(this IGrainFactory grains, string slug)
    {
        var campaign = await FindAsync(grains, slug);
        if (campaign is null or { Lifecycle.Stage: >= CampaignStage.Deleting })
        {
            throw new ProblemException(TallyProblems.CampaignUnknown);
        }

        return campaign;
    }

    /// <summary>Throws if the campaign is anonymised or being erased. An unknown one is left to the caller.</summary>
    public static async Task EnsureCampaignIsOpenAsync(this IGrainFactory grains, string slug) =>
        EnsureOpen((await FindAsync(grains, slug))?.Lifecycle);

    /// <summary>Like <see cref="EnsureCampaignIsOpenAsync"/>, but also throws if the campaign is archived.</summary>
    public static async Task EnsureCampaignIsEditableAsync(this IGrainFactory grains, string slug) =>
        EnsureEditable((await FindAsync(grains, slug))?.Lifecycle);

    public static void EnsureOpen(CampaignLifecycle? lifecycle)
    {
        if (lifecycle is { Stage: >= CampaignStage.Deleting })
        {
            throw new ProblemException(TallyProblems.CampaignDeleted);
        }

        if (lifecycle is { Stage: not CampaignStage.Open })
        {
            throw new ProblemException(TallyProblems.CampaignAnonymised);
        }
    }

    public static void EnsureEditable(CampaignLifecycle? lifecycle)
    {
        EnsureOpen(lifecycle);
        if (lifecycle is { IsArchived: true })
        {
            throw new ProblemException(TallyProblems.CampaignArchived);
        }
    }

    private static async Task<CampaignInfo?> FindAsync(IGrainFactory grains, string slug) =>
        TextRules.IsSlug(slug) ? await grains.GetCampaignGrain(slug).GetAsync() : null;
}
