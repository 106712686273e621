using Actors.Importing;

namespace Actors.Permits;

/// <summary>Selects, by their <see cref="PermitMatchKeys"/>, the permits that can matter to a file's plan.</summary>
/// <remarks>Pass every permit to <see cref="Count"/>, and then ask <see cref="IsWanted"/> for each.</remarks>
internal sealed class PermitCandidateFilter
{
    private readonly HashSet<int> _exact = [PermitMatchKeys.Formatted];

    /// <summary>The holders and references of the matches, which a row keeps if the file lacks their columns.</summary>
    private readonly HashSet<int> _related = [];

    /// <summary>The number of permits that have each key of a similar holder.</summary>
    private readonly Dictionary<int, int> _similar = [];
    private readonly int _rowCount;

    public PermitCandidateFilter(ImportTable table, DateOnly today)
    {
        _rowCount = table.Rows.Count;

        // The stored permits decide only how identifiers are read, so those are added in both spellings.
        var resolved = PermitCells.Resolve(table, stored: [], new QuestionList(table));
        foreach (var row in table.Rows)
        {
            var entry = PermitColumns.Read(resolved, row, today).ToEntry();
            _exact.UnionWith(PermitMatchKeys.ListExact(entry));
            _exact.UnionWith(ListIdentifiers(table, row).Select(PermitMatchKeys.ForIdentifier));
            foreach (var key in PermitMatchKeys.ListSimilar(entry, new HolderName(entry)))
            {
                _similar[key] = 0;
            }
        }
    }

    public void Count(int[] keys)
    {
        var isMatch = false;
        foreach (var key in keys)
        {
            isMatch |= _exact.Contains(key);
            if (_similar.TryGetValue(key, out var count))
            {
                _similar[key] = count + 1;
            }
        }

        if (isMatch)
        {
            _related.UnionWith(keys.Take(PermitMatchKeys.RelationCount));
        }
    }

    public bool IsWanted(int[] keys)
    {
        // Each row can list one of the permits. A key that still has too many others is not looked up.
        var maxCount = SimilarPermits.MaxSharingAKey + _rowCount;
        foreach (var key in keys)
        {
            var isSimilar = _similar.TryGetValue(key, out var count) && count <= maxCount;
            if (isSimilar || _exact.Contains(key) || _related.Contains(key))
            {
                return true;
            }
        }

        return false;
    }

    private static IEnumerable<string> ListIdentifiers(ImportTable table, SheetRow row)
    {
        foreach (var field in PermitColumns.All.Where(field => field.IsIdentifier))
        {
            var cell = table.GetCell(row, field);

            // A SIRET identifies no permit. The stored ones only show how to read a formatted cell.
            if (cell.Length > 0 && (field != PermitColumns.Siret || FormattedNumbers.IsFormatted(cell)))
            {
                yield return cell;
                yield return FormattedNumbers.Unformat(cell);
            }
        }
    }
}
