namespace Actors;

/// <summary>
/// A grain whose key comes from a request, so that a caller can activate any number of them by inventing keys.
/// <see cref="EmptyActivationLimiter"/> bounds how many stay in memory.
/// </summary>
internal interface IMayBeEmpty : IGrainBase
{
    /// <summary>Whether the activation holds nothing, typically because nothing is stored under its key.</summary>
    /// <remarks>Read from other threads as a hint. A stale value costs at most one more activation.</remarks>
    bool IsEmpty { get; }
}
