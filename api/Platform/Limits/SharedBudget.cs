namespace Actors.Api.Limits;

/// <summary>A memory budget in bytes, with a total limit and a limit per caller. Thread-safe.</summary>
public class SharedBudget(long totalBytes, long shareBytes)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _heldBytesByCaller = new(StringComparer.Ordinal);
    private long _heldBytes;

    /// <summary>Reserves bytes from the budget. A negative number releases them.</summary>
    /// <param name="caller">The caller's key, or null for a trusted caller that has no limit of its own.</param>
    /// <returns>False, with nothing changed, if the caller's share or the total would be exceeded.</returns>
    public bool TryAdd(string? caller, long bytes)
    {
        lock (_lock)
        {
            if (_heldBytes + bytes > totalBytes || (caller is not null && !TryAddToShare(caller, bytes)))
            {
                return false;
            }

            _heldBytes += bytes;
            return true;
        }
    }

    private bool TryAddToShare(string caller, long bytes)
    {
        var held = _heldBytesByCaller.GetValueOrDefault(caller) + bytes;
        if (held > shareBytes)
        {
            return false;
        }

        if (held == 0)
        {
            _heldBytesByCaller.Remove(caller);
        }
        else
        {
            _heldBytesByCaller[caller] = held;
        }

        return true;
    }
}
