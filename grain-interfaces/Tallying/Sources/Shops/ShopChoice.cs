namespace Actors.Tallying;

/// <summary>The event and the check-in list that a campaign follows.</summary>
/// <param name="UsesEntryPolicy">Whether the main zone takes over the list's entry policy.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-choice")]
public sealed record ShopChoice(string EventId, string ListId, bool UsesEntryPolicy = true);
