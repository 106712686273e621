namespace Actors.Api.Tallying.Attendees;

/// <summary>Validates the zone that a staff action names.</summary>
internal sealed class StaffZones(IGrainFactory grains)
{
    /// <param name="zone">The ID of a zone, or null for all zones.</param>
    /// <exception cref="ProblemException">The zone does not exist.</exception>
    public async Task EnsureExistsAsync(string slug, string? zone)
    {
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
