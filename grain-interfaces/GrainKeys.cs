using Actors.Operations;
using Actors.Webhooks;

namespace Actors;

/// <summary>Returns references to the platform's grains. Each module has a class like this one.</summary>
/// <remarks>
/// Keys have the form <c>kind:id</c>. Without the prefix, a storage provider could read a key as a hexadecimal number,
/// and two keys could collide. The prefix also lets the log formatter recognize and mask PINs and codes.
/// </remarks>
public static class GrainKeys
{
    /// <summary>
    /// The number of grains that count the wrong guesses for each kind of secret. Each caller is assigned to one of
    /// them. One additional grain counts the total for all callers.
    /// </summary>
    private const int AttemptCounterShardCount = 16;

    public static IProbeGrain GetProbeGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<IProbeGrain>($"probe:{id:N}");

    /// <summary>Gets the grain that counts a caller's failed attempts.</summary>
    /// <param name="kind">The kind of secret that is being guessed.</param>
    /// <param name="caller">Identifies the caller, or null for the global count across all callers.</param>
    public static IAttemptCounterGrain GetAttemptCounterGrain(this IGrainFactory grains, string kind, string? caller)
    {
        var shard = caller is null
            ? AttemptCounterShardCount
            : caller.Sum(static character => character) % AttemptCounterShardCount;
        return grains.GetGrainCached<IAttemptCounterGrain>(
            string.Create(CultureInfo.InvariantCulture, $"attempts:{kind}:{shard}")
        );
    }

    public static IWebhookGrain GetWebhookGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<IWebhookGrain>("webhook:" + id);

    /// <summary>Returns the grain's key without its <c>kind:</c> prefix.</summary>
    public static string GetId(this IAddressable grain)
    {
        var key = grain.GetPrimaryKeyString();
        return key[(key.IndexOf(':', StringComparison.Ordinal) + 1)..];
    }
}
