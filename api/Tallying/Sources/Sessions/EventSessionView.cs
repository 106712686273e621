namespace Actors.Api.Tallying.Sources;

/// <summary>One date or time slot of a campaign.</summary>
/// <param name="End">The exclusive end.</param>
/// <param name="Places">The number of places, or null for no limit.</param>
/// <param name="Free">The places that are neither taken, held nor offered, or null for no limit.</param>
/// <param name="Tickets">The tickets that are not revoked. Staff can issue more than there are places.</param>
public sealed record EventSessionView(
    Guid Id,
    DateTimeOffset Start,
    DateTimeOffset End,
    int? Places,
    int? Free,
    int Tickets,
    bool CalledOff
)
{
    /// <param name="places">Null if the campaign has been anonymised.</param>
    internal static EventSessionView From(EventSession session, int tickets, SignUpPlaces? places)
    {
        var free = places is null ? 0 : places.Total.Free;
        return new(session.Id, session.Start, session.End, session.Places, free, tickets, session.IsCalledOff);
    }
}
