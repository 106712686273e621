namespace Actors.Api.Tallying.Attendees;

/// <summary>A limit of sign-up that a change would exceed.</summary>
/// <param name="Session">Null in an event without sessions.</param>
/// <param name="Type">The ID of the ticket type whose limit it is, or null for that of all tickets.</param>
/// <param name="Taken">The places that are taken, held or offered before the change.</param>
public sealed record PlaceShortage(EventSession? Session, string? Type, int Limit, int Taken, int Added)
{
    public int Excess => Taken + Added - Limit;
}
