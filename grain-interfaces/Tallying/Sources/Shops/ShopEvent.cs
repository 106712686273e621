namespace Actors.Tallying;

/// <summary>An event, or a series of events, in a shop.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-event")]
public sealed record ShopEvent(string Id, string Name, DateTimeOffset? StartsAt = null, bool IsSeries = false);
