namespace Actors.Tallying.Events;

/// <summary>The places that entries have been given, but that the counts do not include yet.</summary>
/// <remarks>They move with the campaign grain, so that a move does not give a place away twice.</remarks>
internal sealed class PlaceReservations : IGrainMigrationParticipant
{
    /// <summary>A reservation expires in case its entry is never stored. Storing a scan takes much less time.</summary>
    private static readonly TimeSpan s_lifetime = TimeSpan.FromSeconds(5);

    private Dictionary<Guid, (string Zone, DateTimeOffset Until)> _byEvent = [];

    /// <summary>Reserves a place for an entry, if there is one left.</summary>
    /// <param name="inside">The number of attendees in the zone, according to the counts.</param>
    /// <returns>The number of places that other attendees have taken or reserved.</returns>
    public long Reserve(string zone, int capacity, long inside, Guid eventId, DateTimeOffset now)
    {
        var taken = inside;
        foreach (var (id, reservation) in _byEvent)
        {
            if (id == eventId || reservation.Until <= now)
            {
                _byEvent.Remove(id);
            }
            else if (reservation.Zone == zone)
            {
                taken++;
            }
        }

        if (taken < capacity)
        {
            _byEvent[eventId] = (zone, now + s_lifetime);
        }

        return taken;
    }

    /// <summary>Ends the reservation of an event that has been counted.</summary>
    public void Release(Guid eventId) => _byEvent.Remove(eventId);

    public void OnDehydrate(IDehydrationContext dehydrationContext) =>
        dehydrationContext.TryAddValue(nameof(PlaceReservations), _byEvent);

    public void OnRehydrate(IRehydrationContext rehydrationContext)
    {
        if (
            rehydrationContext.TryGetValue(
                nameof(PlaceReservations),
                out Dictionary<Guid, (string, DateTimeOffset)>? byEvent
            )
        )
        {
            _byEvent = byEvent!;
        }
    }
}
