namespace Actors.ApiKit;

/// <summary>A person whose values are markers. They share a prefix, so a search for it finds any of them.</summary>
/// <param name="prefix">
/// At least twelve lower-case ASCII letters. They are not changed by escaping, transliteration or search keys.
/// </param>
internal sealed class MarkedPerson(string prefix)
{
    private readonly HashSet<string> _markers = [];
    private readonly HashSet<string> _exportedMarkers = [];

    public string Prefix => prefix;

    public IReadOnlySet<string> Markers => _markers;

    /// <summary>The markers that the person's export must contain.</summary>
    public IReadOnlySet<string> ExportedMarkers => _exportedMarkers;

    /// <summary>The person's ID as a print member, which some tables hold instead of a marker.</summary>
    public long? MemberId { get; set; }

    /// <summary>Returns the marker for a field.</summary>
    /// <param name="field">Lower-case letters.</param>
    public string Mark(string field, bool isExported = true)
    {
        // The suffix keeps a marker from being the start of another.
        var marker = $"{prefix}{field}qqq";
        _markers.Add(marker);
        if (isExported)
        {
            _exportedMarkers.Add(marker);
        }

        return marker;
    }

    public string MarkEmail(string field, bool isExported = true) => $"{Mark(field, isExported)}@example.org";
}
