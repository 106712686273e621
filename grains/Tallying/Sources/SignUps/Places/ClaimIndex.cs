namespace Actors.Tallying.Sources;

/// <summary>Groups claims by a key.</summary>
internal sealed class ClaimIndex<TKey>(Func<PlaceClaim, TKey> getKey)
    where TKey : notnull
{
    private readonly Dictionary<TKey, Dictionary<Guid, PlaceClaim>> _groups = [];

    public int Count(TKey key) => _groups.GetValueOrDefault(key)?.Count ?? 0;

    /// <summary>Returns a copy, so that the caller can change the claims while it goes through them.</summary>
    public List<PlaceClaim> List(TKey key) => _groups.TryGetValue(key, out var group) ? [.. group.Values] : [];

    /// <param name="previous">Null for a new claim.</param>
    /// <param name="next">Null for a deleted claim.</param>
    public void Replace(PlaceClaim? previous, PlaceClaim? next)
    {
        if (previous is not null)
        {
            _groups[getKey(previous)].Remove(previous.Id);
        }

        if (next is not null)
        {
            _groups.TryAdd(getKey(next), []);
            _groups[getKey(next)].Add(next.Id, next);
        }
    }
}
