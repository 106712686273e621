using Actors.Api.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Reads and changes whether a campaign's readers check guessable barcodes offline.</summary>
internal sealed class GuessableBarcodeService(IGrainFactory grains, BarcodeStore barcodes, CampaignActions actions)
{
    /// <summary>Returns the campaign's guessable barcodes, or null if it has none.</summary>
    public async Task<GuessableBarcodes?> FindAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var isOffline = await IsCheckedOfflineAsync(slug);
        var count = await barcodes.CountGuessableAsync(slug, cancellationToken);
        return count == 0 ? null : new GuessableBarcodes(count, isOffline);
    }

    /// <summary>Returns the current setting. The caller must have checked the scope.</summary>
    public async Task<bool> IsCheckedOfflineAsync(string slug)
    {
        var campaign = await GetCampaignGrain(slug).GetAsync()
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        return campaign.Doors?.OfflineGuessableBarcodes ?? false;
    }

    public Task<CampaignInfo> SetCheckedOfflineAsync(Caller caller, string slug, bool isOffline) =>
        actions.RunAsync(caller, TallyAudit.SaveCampaign, slug, Needs.Admin | Needs.Open, async _ =>
        {
            var change = new DoorSettings(
                Gates: null,
                ReadableMetadata: null,
                OfflineRoster: null,
                OfflineGuessableBarcodes: isOffline
            );
            return await GetCampaignGrain(slug).ConfigureAsync(change)
                ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        });

    private ICampaignGrain GetCampaignGrain(string slug) =>
        TextRules.IsSlug(slug)
            ? grains.GetCampaignGrain(slug)
            : throw new ProblemException(TallyProblems.CampaignUnknown);
}
