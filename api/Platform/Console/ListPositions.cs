namespace Actors.Api.StaffConsole;

/// <summary>
/// Remembers where the user was in the last few lists: the search, the order and the page. Back and a reload return
/// there, whereas a link opens a list at its start.
/// </summary>
/// <remarks>
/// A search can name a person, so it stays out of the address. The browser tab keeps the positions with its drafts,
/// and deletes them with these.
/// </remarks>
/// <param name="store">Gives the browser a text for <see cref="Load"/>.</param>
public sealed class ListPositions(Action<string> store)
{
    /// <summary>The browser returns the text in one SignalR message, whose limit is 32 KB.</summary>
    private const int MaxStoredLength = 8_000;

    /// <summary>
    /// The lists that have been shown since the last navigation. One that is created again, for example in a dialog,
    /// has other rows.
    /// </summary>
    private readonly HashSet<(string Path, string List)> _shown = [];

    /// <summary>The most recently changed position is last.</summary>
    private List<Entry> _entries = [];

    /// <summary>Takes over the positions that the browser has kept from an earlier circuit.</summary>
    public void Load(string? stored) => _entries = Parse<List<Entry>>(stored) ?? [];

    /// <summary>Prepares for the page to which the browser has navigated.</summary>
    /// <param name="isReturn">Whether the user went Back or Forward, instead of following a link.</param>
    public void Follow(string path, bool isReturn)
    {
        _shown.Clear();
        if (!isReturn && _entries.RemoveAll(entry => entry.Path == path) > 0)
        {
            store(JsonSerializer.Serialize(_entries));
        }
    }

    /// <summary>Returns the position at which a list opens, or null for its start.</summary>
    public T? Restore<T>(string path, string list)
        where T : class => _shown.Add((path, list)) ? Parse<T>(Find(path, list)?.Position) : null;

    public void Save<T>(string path, string list, T position)
        where T : class
    {
        var entry = new Entry(path, list, JsonSerializer.Serialize(position));
        if (Find(path, list) == entry)
        {
            return;
        }

        _entries.RemoveAll(other => other.Path == path && other.List == list);
        _entries.Add(entry);
        var text = JsonSerializer.Serialize(_entries);
        while (text.Length > MaxStoredLength)
        {
            _entries.RemoveAt(0);
            text = JsonSerializer.Serialize(_entries);
        }

        store(text);
    }

    private static T? Parse<T>(string? json)
        where T : class
    {
        try
        {
            return json is null ? null : JsonSerializer.Deserialize<T>(json);
        }
        catch (JsonException)
        {
            // A tab can outlive the version that wrote its positions.
            return null;
        }
    }

    private Entry? Find(string path, string list) => _entries.Find(entry => entry.Path == path && entry.List == list);

    private sealed record Entry(string Path, string List, string Position);
}
