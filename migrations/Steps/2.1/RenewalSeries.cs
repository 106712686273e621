namespace Actors.Migrations;

/// <summary>Finds the permits of version 2.0 that renew each other.</summary>
internal sealed class RenewalSeries
{
    /// <summary>Bounds the work if thousands of permits have the same reference.</summary>
    private const int MaxCandidates = 100;

    private readonly Dictionary<string, List<List<SeparatePermit>>> _byKey = new(StringComparer.Ordinal);

    private RenewalSeries() { }

    /// <summary>Returns each series of two or more permits, with its oldest term first.</summary>
    public static List<List<SeparatePermit>> Find(IEnumerable<SeparatePermit> permits)
    {
        var index = new RenewalSeries();
        var found = new List<List<SeparatePermit>>();
        foreach (var permit in permits.OrderBy(permit => (permit.Starts, permit.Number)))
        {
            var key = permit.GetReferenceKey();
            var series = index.FindRenewed(key, permit) ?? [];
            series.Add(permit);
            if (series.Count == 2)
            {
                found.Add(series);
            }

            // The reference of a renewal is that of the renewed permit, or else its number.
            index.Add($"{permit.Number}", series);
            index.Add(key, series);
        }

        return found;
    }

    /// <summary>Returns null if no series fits, or if several fit equally well.</summary>
    private List<SeparatePermit>? FindRenewed(string? key, SeparatePermit permit)
    {
        if (key is null || !_byKey.TryGetValue(key, out var candidates))
        {
            return null;
        }

        var best = candidates
            .Where(series => permit.MayRenew(series[^1]))
            .GroupBy(series => permit.HasPurposeOf(series[^1]))
            .MaxBy(group => group.Key);
        return best?.ToList() is [var only] ? only : null;
    }

    private void Add(string? key, List<SeparatePermit> series)
    {
        if (key is null || _byKey.TryAdd(key, [series]))
        {
            return;
        }

        if (_byKey[key] is { Count: < MaxCandidates } listed && !listed.Contains(series))
        {
            listed.Add(series);
        }
    }
}
