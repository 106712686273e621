namespace Actors.Api.Tallying.Sources;

/// <summary>What a new number of places would do to a session.</summary>
/// <param name="Excess">The tickets, holds and offers beyond the new number. They all stay valid.</param>
/// <param name="NewOffers">The places that would be offered to its waiting list at once.</param>
internal sealed record ResizedSession(EventSession Session, int Excess, int NewOffers)
{
    public static ResizedSession From(EventSession session, PlaceCount before, PlaceCount after) =>
        new(
            session,
            Excess: Math.Max(0, (after.CountTaken() - after.Limit) ?? 0),
            NewOffers: Math.Max(0, after.Offered - before.Offered)
        );
}
