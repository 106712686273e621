namespace Actors.Api.Tallying.Attendees;

/// <summary>Validates the campaign and the zone that a staff action names.</summary>
internal sealed class StaffZones(IGrainFactory grains)
{
    /// <param name="zone">The ID of a zone, or null to check only the campaign.</param>
    /// <exception cref="ProblemException">The campaign or the zone does not exist.</exception>
    public async Task EnsureExistsAsync(string slug, string? zone)
    {
        await grains.GetCampaignOrThrowAsync(slug);
        if (zone is null or Zone.MainId)
        {
            return;
        }

        var rules = (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();
        if (rules.FindZone(zone) is null)
        {
            var known = string.Join(", ", rules.Zones.Select(other => other.Id));
            throw ProblemException.ForField("zone", Translatable("'zone' must be one of: {values}.", known));
        }
    }
}
