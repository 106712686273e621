namespace Actors.Api.Printing;

/// <summary>
/// A cache of PINs that were recently valid. A request for one of them does not count as a wrong guess.
/// </summary>
/// <remarks>
/// The print page requests each file once more after the file has expired. Without this cache, those requests would
/// trigger the rate limit for all users who share an IP address.
/// </remarks>
internal sealed class RecentPins
{
    /// <summary>
    /// The maximum number of PINs in <c>_newer</c>. When that set is full, it becomes <c>_older</c>, and the PINs that
    /// were in <c>_older</c> are forgotten.
    /// </summary>
    public const int MaxPinsPerSet = 10_000;

    private readonly Lock _lock = new();
    private HashSet<string> _newer = new(StringComparer.OrdinalIgnoreCase);
    private HashSet<string> _older = new(StringComparer.OrdinalIgnoreCase);

    public void Add(string pin)
    {
        lock (_lock)
        {
            if (_newer.Count == MaxPinsPerSet && !_newer.Contains(pin))
            {
                (_older, _newer) = (_newer, _older);
                _newer.Clear();
            }

            _newer.Add(pin);
        }
    }

    /// <summary>Returns whether this API process recently saw the PIN as valid.</summary>
    public bool Contains(string pin)
    {
        lock (_lock)
        {
            return _newer.Contains(pin) || _older.Contains(pin);
        }
    }
}
