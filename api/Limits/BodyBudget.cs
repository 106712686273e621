namespace Actors.Api.Limits;

/// <summary>
/// Limits the total memory that request bodies and partly received hub messages use in this process. One caller can use
/// at most a quarter of the budget. All anonymous callers count as one caller.
/// </summary>
internal sealed class BodyBudget(LimitsOptions limits) : SharedBudget(4 * GetShareBytes(limits), GetShareBytes(limits))
{
    /// <summary>
    /// The size up to which a body does not count against the budget. Small requests such as scans are therefore served
    /// even when the budget is exhausted. The value equals the limit for request headers.
    /// </summary>
    public const int MaxUncountedBytes = 16 << 10;

    /// <summary>
    /// The lower bound for how many bytes one caller may use. It is enough for a dossier, which is the largest body
    /// that any route buffers by default.
    /// </summary>
    private const int MinShareBytes = 64 << 20;

    private static long GetShareBytes(LimitsOptions limits) => Math.Max(MinShareBytes, limits.BodyBytes);
}
