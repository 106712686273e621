namespace Actors.Api.Tallying.Doors;

/// <summary>A reader's request to renew the ticket of a walk-in who has returned.</summary>
/// <param name="Certificate">A UUID that a search has listed in <c>renewable</c>.</param>
internal sealed record RenewWalkInRequest(Guid Certificate);
