namespace Actors.Permits;

/// <summary>
/// Finds the permits of a list by a key, in the order of the list. It is built when it is first used.
/// </summary>
/// <remarks>
/// It keeps 8 bytes for each permit, and derives the keys of those with the right hash again. An
/// <see cref="ILookup{TKey, TElement}"/> takes about 150, and an import needs a dozen for a list of 100,000.
/// </remarks>
internal sealed class PermitIndex<TKey>(
    IReadOnlyList<KnownPermit> permits,
    Func<KnownPermit, TKey> getKey,
    IEqualityComparer<TKey>? comparer = null
)
{
    private readonly IEqualityComparer<TKey> _comparer = comparer ?? EqualityComparer<TKey>.Default;

    /// <summary>Each permit's hash in the upper half and its position in the lower, sorted.</summary>
    private long[]? _entries;

    public IEnumerable<KnownPermit> Find(TKey key)
    {
        _entries ??= [.. permits.Select((permit, position) => GetEntry(getKey(permit), position)).Order()];
        var first = GetEntry(key, position: 0);
        var found = Array.BinarySearch(_entries, first);
        var index = found < 0 ? ~found : found;
        for (; index < _entries.Length && _entries[index] >> 32 == first >> 32; index++)
        {
            var permit = permits[(int)(_entries[index] - first)];
            if (_comparer.Equals(getKey(permit), key))
            {
                yield return permit;
            }
        }
    }

    private long GetEntry(TKey key, int position) =>
        ((long)(key is null ? 0 : _comparer.GetHashCode(key)) << 32) + position;
}
