namespace Actors.Tallying;

/// <summary>How a reader may search the attendees.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.tallying.name-search")]
public enum NameSearch
{
    /// <summary>No choice was made: <see cref="Offline"/> with the right to the roster, else none.</summary>
    OnlyWithRoster = 0,

    /// <summary>No choice was made: <see cref="Offline"/> with the right to the roster, else online.</summary>
    AtLeastOnline = 1,

    /// <summary>The reader finds only the tickets that it has scanned.</summary>
    None = 2,

    /// <summary>The reader asks the API, which limits and audits its searches.</summary>
    Online = 3,

    /// <summary>The reader also downloads all names.</summary>
    Offline = 4,
}
