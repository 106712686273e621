namespace Actors.Tallying.Sources;

/// <summary>A request to a shop has failed. The message contains neither the token nor the shop's answer.</summary>
public sealed class ShopException(ShopFailure failure, TimeSpan? retryAfter = null, Exception? innerException = null)
    : Exception($"The request to the shop failed: {failure}.", innerException)
{
    public ShopFailure Failure { get; } = failure;

    /// <summary>How long the shop has asked us to wait, or null.</summary>
    public TimeSpan? RetryAfter { get; } = retryAfter;
}
