namespace Actors.Api.Tallying.Events;

/// <summary>Reads entry rules for callers that have already checked their scope.</summary>
public sealed class EntryRulesLookup(IGrainFactory grains, PublicOptions organisation)
{
    /// <summary>Returns the rules that are in force. The campaign must exist.</summary>
    public async Task<EntryRules> GetCurrentAsync(string campaign) => (await GetHistoryAsync(campaign)).GetCurrent();

    public Task<EntryRulesHistory> GetHistoryAsync(string campaign) => grains.GetEntryRulesGrain(campaign).GetAsync();

    /// <summary>
    /// Returns the time zone for times that a request gives without an offset. For an unknown campaign, it is the
    /// organisation's time zone.
    /// </summary>
    public async Task<TimeZoneInfo> GetTimeZoneAsync(string campaign)
    {
        if (!TextRules.IsSlug(campaign) || await grains.GetCampaignGrain(campaign).GetAsync() is null)
        {
            return organisation.Zone;
        }

        return TimeZones.Find((await GetCurrentAsync(campaign)).Event.TimeZone);
    }
}
