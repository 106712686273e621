namespace Actors;

/// <summary>
/// A grain whose key comes from a request. A caller could activate any number of such grains by inventing keys, so
/// <see cref="EmptyActivationLimiter"/> limits how many empty ones stay in memory.
/// </summary>
public interface IMayBeEmpty : IGrainBase
{
    /// <summary>Whether the activation holds nothing, typically because nothing is stored under its key.</summary>
    /// <remarks>
    /// Other threads read this without synchronization. At worst, a stale value causes one unnecessary reactivation.
    /// </remarks>
    bool IsEmpty { get; }
}
