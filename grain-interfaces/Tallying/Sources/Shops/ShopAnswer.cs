namespace Actors.Tallying;

/// <summary>What was read from the shop, or why it could not be. Exactly one of the two is null.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-answer`1")]
public sealed record ShopAnswer<T>(T? Value, ShopFailure? Failure = null)
    where T : class;
