namespace Actors.Api.Tallying.Doors;

/// <summary>The optional body of a request to check everybody out.</summary>
/// <param name="Zone">The ID of the zone. Omit it for all zones.</param>
public sealed record CheckOutRequest(string? Zone = null);
