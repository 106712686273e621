namespace Actors.Api.StaffConsole.Components;

/// <summary>
/// The rows that the user has selected in a DataTable. The selection is kept across the table's pages, and cleared
/// when the search or a filter changes.
/// </summary>
public sealed class RowSelection
{
    /// <summary>The selected rows, or the deselected ones if <see cref="IsAll"/> is true.</summary>
    private readonly HashSet<object> _keys = [];

    /// <summary>The keys of the selected rows. It is empty if <see cref="IsAll"/> is true.</summary>
    public IReadOnlyCollection<object> Keys => IsAll ? [] : _keys;

    /// <summary>
    /// Whether the rows on all pages are selected, except those that were deselected since. List the rows that match
    /// <see cref="Query"/> and the filters, and keep those that the selection <see cref="Contains"/>.
    /// </summary>
    public bool IsAll { get; private set; }

    public int Count => IsAll ? Math.Max(0, MatchCount - _keys.Count) : _keys.Count;

    /// <summary>The number of rows on all pages.</summary>
    public int MatchCount { get; private set; }

    /// <summary>The query whose result the table shows.</summary>
    public ListQuery Query { get; private set; } = new();

    public void Clear()
    {
        _keys.Clear();
        IsAll = false;
    }

    public bool Contains(object key) => IsAll != _keys.Contains(key);

    internal void SelectAll()
    {
        _keys.Clear();
        IsAll = true;
    }

    internal void Set(IEnumerable<object> keys, bool isSelected)
    {
        if (isSelected != IsAll)
        {
            _keys.UnionWith(keys);
        }
        else
        {
            _keys.ExceptWith(keys);
        }
    }

    internal void Show(ListQuery query, int total)
    {
        if (!string.Equals(query.Search ?? "", Query.Search ?? "", StringComparison.Ordinal))
        {
            Clear();
        }

        Query = query;
        MatchCount = total;
    }
}
