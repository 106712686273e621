namespace Actors.Tallying;

/// <summary>Hands out the places of zones that refuse entry when they are full. The key is the campaign's slug.</summary>
/// <remarks>The campaign grain implements this interface, because it has the counts.</remarks>
[Alias("actors.tallying.campaign-capacity"), Orleans.CodeGeneration.Version(1)]
public interface ICampaignCapacityGrain : IGrainWithStringKey
{
    /// <summary>
    /// Reserves a place for an entry, if the zone has one left. The reservation lasts until the entry appears in the
    /// scan log, or for a few seconds. Concurrent scans therefore cannot take the same last place.
    /// </summary>
    /// <returns>The number of places that other attendees have taken or reserved.</returns>
    [Alias("reserve"), Idempotent, AlwaysInterleave]
    Task<long> ReservePlaceAsync(string zone, int capacity, Guid eventId);
}
