namespace Actors.Permits;

/// <summary>Stops the reading of a list whose pages repeat or never end.</summary>
internal sealed class PagingGuard(RunError error)
{
    private const int MaxPages = 100_000;

    /// <summary>Hashes, because the source decides how long a position is.</summary>
    private readonly HashSet<string> _positions = [];

    /// <summary>Records the position of the next page.</summary>
    /// <exception cref="DossierSourceException">The page was already read, or there are too many.</exception>
    public void Visit(string position)
    {
        if (!_positions.Add(TextHash.ToHex(position)) || _positions.Count > MaxPages)
        {
            throw DossierSourceException.Create(error);
        }
    }
}
