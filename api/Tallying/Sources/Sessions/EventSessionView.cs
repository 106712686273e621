namespace Actors.Api.Tallying.Sources;

/// <summary>One date or time slot of a campaign.</summary>
/// <param name="End">The exclusive end.</param>
/// <param name="Places">The number of places, or null for no limit.</param>
/// <param name="Free">The places that are neither taken, held nor offered, or null for no limit.</param>
/// <param name="Tickets">Its own tickets that are not revoked. Staff can issue more than there are places.</param>
/// <param name="Held">The places that are kept for unconfirmed sign-ups and for offers.</param>
/// <param name="Waiting">The places that the waiting list asks for.</param>
/// <param name="SeriesId">The series that it belongs to, or null.</param>
/// <param name="OriginalStart">The start that its series gave it, or null.</param>
/// <param name="Edited">Whether its times or places were changed after it was added.</param>
/// <param name="Taken">
/// The places that tickets take: its own, those for every session, and others without a session that have entered.
/// </param>
public sealed record EventSessionView(
    Guid Id,
    DateTimeOffset Start,
    DateTimeOffset End,
    int? Places,
    int? Free,
    int Tickets,
    bool CalledOff,
    int Held,
    int Waiting,
    Guid? SeriesId = null,
    DateTimeOffset? OriginalStart = null,
    bool Edited = false,
    int Taken = 0
)
{
    /// <param name="places">Null if the campaign has been anonymised.</param>
    internal static EventSessionView From(EventSession session, int tickets, SignUpPlaces? places)
    {
        var free = places is null ? 0 : places.Total.Free;
        return new(
            session.Id,
            session.Start,
            session.End,
            session.Places,
            free,
            tickets,
            session.IsCalledOff,
            Held: places?.Total.CountPromised() ?? 0,
            Waiting: places?.Total.Waiting ?? 0,
            session.SeriesId,
            session.OriginalStart,
            session.IsEdited,
            Taken: places?.Total.Tickets ?? tickets
        );
    }
}
