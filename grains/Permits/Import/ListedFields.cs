using Actors.Importing;

namespace Actors.Permits;

/// <summary>Tells which fields a row gives a value or leaves empty. Rows with the same fields share one list.</summary>
/// <remarks>An address or a language that is not recognised is neither.</remarks>
internal sealed class ListedFields(ImportTable table)
{
    /// <summary>All fields that a row of the file can have, in order. An unmapped one has the column 0.</summary>
    private readonly (string Name, int Column)[] _fields =
    [
        .. table
            .Columns.Where(pair => PermitValues.IsValue(pair.Key.Name))
            .Select(pair => (pair.Key.Name, Column: pair.Value))
            .UnionBy(
                PermitValues.StandardNames.Select(name => (Name: name, Column: 0)),
                item => item.Name,
                StringComparer.Ordinal
            )
            .OrderBy(item => item.Name, StringComparer.Ordinal),
    ];
    private readonly Dictionary<string, ImmutableArray<string>> _lists = new(StringComparer.Ordinal);

    /// <summary>Returns the names of the fields, in order.</summary>
    public ImmutableArray<string> List(SheetRow row, PermitEntry entry)
    {
        var names = new List<string>(_fields.Length);
        foreach (var (name, column) in _fields)
        {
            var mayBeUnrecognised = name == PermitColumns.Email.Name || name == PermitColumns.Locale.Name;
            if (entry.GetValue(name).Length > 0 || (column > 0 && (!mayBeUnrecognised || row[column].Length == 0)))
            {
                names.Add(name);
            }
        }

        var key = string.Join(' ', names);
        if (!_lists.TryGetValue(key, out var shared))
        {
            shared = [.. names];
            _lists.Add(key, shared);
        }

        return shared;
    }
}
