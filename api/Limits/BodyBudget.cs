namespace Actors.Api.Limits;

/// <summary>
/// The memory that all request bodies and unfinished hub messages of this process may occupy together. One caller
/// gets a quarter of it, and all callers without a credential count as one.
/// </summary>
internal sealed class BodyBudget(LimitsOptions limits)
{
    /// <summary>
    /// Bodies up to this size are not counted, so scans are still served when the budget is used up. A request's
    /// headers may already be this large.
    /// </summary>
    public const int FreeBytes = 16 << 10;

    /// <summary>The largest body that any route buffers by default: one dossier.</summary>
    private const int MinShareBytes = 64 << 20;
    private const int Shares = 4;

    private readonly long _shareBytes = Math.Max(MinShareBytes, limits.BodyBytes);
    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _heldByCaller = new(StringComparer.Ordinal);
    private long _held;

    /// <summary>Takes bytes from the budget, or returns them if <paramref name="bytes"/> is negative.</summary>
    /// <returns>False, with nothing changed, if the caller's share or the whole budget would be exceeded.</returns>
    public bool TryAdd(string caller, long bytes)
    {
        lock (_lock)
        {
            var heldByCaller = _heldByCaller.GetValueOrDefault(caller) + bytes;
            if (heldByCaller > _shareBytes || _held + bytes > Shares * _shareBytes)
            {
                return false;
            }

            _held += bytes;
            if (heldByCaller == 0)
            {
                _heldByCaller.Remove(caller);
            }
            else
            {
                _heldByCaller[caller] = heldByCaller;
            }

            return true;
        }
    }
}
