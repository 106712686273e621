namespace Actors.Api.Tallying.Doors;

/// <summary>Validates the zone that staff assign to a reader.</summary>
internal static class ReaderZoneValidation
{
    /// <summary>Returns the ID of the zone to save, or null to keep the reader's zone.</summary>
    /// <param name="zone">The requested zone. Null keeps the zone, and an empty string means the main zone.</param>
    /// <exception cref="ProblemException">The campaign or the zone does not exist.</exception>
    public static async Task<string?> ValidateReaderZoneAsync(this IGrainFactory grains, string campaign, string? zone)
    {
        if (zone is null)
        {
            return null;
        }

        if (zone is "" or Zone.MainId)
        {
            return Zone.MainId;
        }

        if (await grains.GetCampaignGrain(campaign).GetAsync() is null)
        {
            throw new ProblemException(TallyProblems.CampaignUnknown);
        }

        var rules = (await grains.GetEntryRulesGrain(campaign).GetAsync()).GetCurrent();
        if (rules.FindZone(zone) is null)
        {
            var known = string.Join(", ", rules.Zones.Select(existing => existing.Id));
            throw ProblemException.ForField(
                "zone",
                Translatable("This zone does not exist. Create it first, or choose one of these: {zones}.", known)
            );
        }

        return zone;
    }
}
