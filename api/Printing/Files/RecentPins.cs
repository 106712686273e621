namespace Actors.Api.Printing;

/// <summary>
/// A cache of recently valid PINs, which do not count as guesses. The owner's page requests a file once more after it
/// has expired, and those requests would otherwise add up to block users who share a network address.
/// </summary>
internal sealed class RecentPins
{
    /// <summary>
    /// The size of each of the two generations. The cache keeps at least this many of the latest PINs.
    /// </summary>
    public const int GenerationSize = 10_000;

    private readonly Lock _lock = new();
    private HashSet<string> _newer = new(StringComparer.OrdinalIgnoreCase);
    private HashSet<string> _older = new(StringComparer.OrdinalIgnoreCase);

    public void Add(string pin)
    {
        lock (_lock)
        {
            if (_newer.Count == GenerationSize && !_newer.Contains(pin))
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
