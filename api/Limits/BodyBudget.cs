namespace Actors.Api.Limits;

/// <summary>
/// The memory that all request bodies and unfinished hub messages of this process may occupy together. One caller
/// gets a quarter of it, and all callers without a credential count as one.
/// </summary>
internal sealed class BodyBudget(LimitsOptions limits) : SharedBudget(4 * GetShareBytes(limits), GetShareBytes(limits))
{
    /// <summary>
    /// Bodies up to this size are not counted, so scans are still served when the budget is exhausted. Request headers
    /// can already be this large.
    /// </summary>
    public const int FreeBytes = 16 << 10;

    /// <summary>The largest body that any route buffers by default: one dossier.</summary>
    private const int MinShareBytes = 64 << 20;

    private static long GetShareBytes(LimitsOptions limits) => Math.Max(MinShareBytes, limits.BodyBytes);
}
