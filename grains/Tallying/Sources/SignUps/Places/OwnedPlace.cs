namespace Actors.Tallying.Sources;

/// <summary>One place that a mailbox has or is waiting for.</summary>
/// <param name="Name">Empty for a nameless place.</param>
/// <param name="Certificate">The current certificate if a ticket takes this place, and otherwise null.</param>
internal sealed record OwnedPlace(
    string Mailbox,
    Guid? SessionId,
    string? TicketType,
    string Name,
    bool IsFromSignUp = true,
    bool IsBlocked = false,
    Guid? Certificate = null
)
{
    public static IEnumerable<OwnedPlace> From(PlaceClaim claim) =>
        claim.ListNames().Select(name => new OwnedPlace(claim.Mailbox, claim.SessionId, claim.TicketType, name));

    public bool HasName(string name) => NameKey.AreSame(Name, name);
}
