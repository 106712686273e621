namespace Actors.Api.Tallying.Sources;

/// <summary>One date or time slot of a campaign.</summary>
/// <param name="End">The exclusive end.</param>
/// <param name="Places">The number of places, or null for no limit.</param>
/// <param name="Free">The places that are left, or null for no limit.</param>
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
    internal static EventSessionView From(EventSession session, int tickets)
    {
        var limit = session.IsCalledOff ? 0 : session.Places;
        int? free = limit is null ? null : Math.Max(0, limit.Value - tickets);
        return new(session.Id, session.Start, session.End, session.Places, free, tickets, session.IsCalledOff);
    }
}
