namespace Actors.Tallying.Sources;

/// <summary>Numbers of places by session, in total and by ticket type.</summary>
internal sealed class PlaceTally
{
    private readonly Dictionary<(Guid? Session, string? Type), int> _places = [];

    /// <summary>Returns the places of a type, or the session's total for null.</summary>
    public int Get(string? type, Guid? session = null) => _places.GetValueOrDefault((session, type));

    public void Add(string? type, int places, Guid? session = null)
    {
        _places[(session, null)] = Get(type: null, session) + places;
        if (type is not null)
        {
            _places[(session, type)] = Get(type, session) + places;
        }
    }
}
