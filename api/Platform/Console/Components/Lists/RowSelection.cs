namespace Actors.Api.StaffConsole.Components;

/// <summary>
/// The rows that the user has selected in a DataTable. The selection is kept across the table's pages, and cleared
/// when the search or a filter changes.
/// </summary>
public sealed class RowSelection
{
    private readonly HashSet<object> _keys = [];
    private int _total;

    /// <summary>The keys of the selected rows. It is empty if <see cref="IsAll"/> is true.</summary>
    public IReadOnlyCollection<object> Keys => _keys;

    /// <summary>Whether every row that matches the search and the filters is selected, on all pages.</summary>
    public bool IsAll { get; private set; }

    public int Count => IsAll ? _total : _keys.Count;

    /// <summary>The query whose result the table shows.</summary>
    public ListQuery Query { get; private set; } = new();

    public void Clear()
    {
        _keys.Clear();
        IsAll = false;
    }

    public bool Contains(object key) => IsAll || _keys.Contains(key);

    internal void SelectAll()
    {
        _keys.Clear();
        IsAll = true;
    }

    /// <summary>Selects or deselects rows. A selection of all rows first shrinks to the visible ones.</summary>
    internal void Set(IEnumerable<object> keys, bool isSelected, IEnumerable<object> visibleKeys)
    {
        if (IsAll)
        {
            IsAll = false;
            _keys.UnionWith(visibleKeys);
        }

        if (isSelected)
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
        _total = total;
    }
}
