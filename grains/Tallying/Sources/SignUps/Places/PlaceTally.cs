namespace Actors.Tallying.Sources;

/// <summary>A number of places, in total and by ticket type.</summary>
internal sealed class PlaceTally
{
    private readonly Dictionary<string, int> _byType = new(StringComparer.Ordinal);
    private int _total;

    /// <summary>Returns the places of a type, or the total for null.</summary>
    public int Get(string? type) => type is null ? _total : _byType.GetValueOrDefault(type);

    public void Add(string? type, int places)
    {
        _total += places;
        if (type is not null)
        {
            _byType[type] = Get(type) + places;
        }
    }
}
