namespace Actors.Api.Tallying.Doors;

/// <summary>Validates the zones that staff assign to a reader.</summary>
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

        await ThrowIfUnknownAsync(grains, campaign, "zone", [zone]);
        return zone;
    }

    /// <summary>Checks a reader's list of zones, if the request has one. The campaign must exist.</summary>
    /// <exception cref="ProblemException">The list is empty, has an unknown zone, or lacks the default.</exception>
    public static async Task ValidateReaderZonesAsync(
        this IGrainFactory grains,
        string campaign,
        string[]? zones,
        string? defaultZone
    )
    {
        if (zones is null)
        {
            return;
        }

        if (zones.Length == 0)
        {
            throw ProblemException.ForField("zones", Translatable("Choose at least one zone."));
        }

        await ThrowIfUnknownAsync(grains, campaign, "zones", zones);
        if (defaultZone is not null && !zones.Contains(defaultZone))
        {
            throw ProblemException.ForField("zone", Translatable("'zone' must be one of 'zones'."));
        }
    }

    private static async Task ThrowIfUnknownAsync(IGrainFactory grains, string campaign, string field, string[] zones)
    {
        var rules = (await grains.GetEntryRulesGrain(campaign).GetAsync()).GetCurrent();
        if (zones.Except(rules.Zones.Select(existing => existing.Id)).Any())
        {
            var known = string.Join(", ", rules.Zones.Select(existing => existing.Id));
            throw ProblemException.ForField(
                field,
                Translatable("This zone does not exist. Create it first, or choose one of these: {zones}.", known)
            );
        }
    }
}
