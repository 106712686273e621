namespace Actors.Permits;

/// <summary>Decides which permit with the same reference an entry renews, for forms and imports.</summary>
public static class RenewalMatcher
{
    /// <summary>Returns null if none of the permits fits, or if several fit equally well.</summary>
    public static KnownPermit? FindRenewed(IEnumerable<KnownPermit> withReference, PermitEntry entry)
    {
        var best = withReference
            .Take(PermitMatcher.MaxCandidates)
            .Where(permit => IsRenewal(permit, entry))
            .GroupBy(permit => (HasPurpose(permit, entry), !permit.IsWithdrawn))
            .MaxBy(group => group.Key);
        return best?.ToList() is [var only] ? only : null;
    }

    /// <summary>Groups permits of one term each into series of renewals, each with its oldest term first.</summary>
    internal static List<List<KnownPermit>> FindSeries(IEnumerable<KnownPermit> permits)
    {
        var all = new List<List<KnownPermit>>();
        var byKey = new Dictionary<string, List<List<KnownPermit>>>(StringComparer.Ordinal);
        foreach (var permit in permits.OrderBy(permit => (permit.Entry.Starts, permit.Number)))
        {
            var key = RelatedPermits.GetReferenceKey(permit.Entry);
            var candidates = key is null ? [] : byKey.GetValueOrDefault(key, []);
            var renewed = FindRenewed(candidates.Select(other => other[^1]), permit.Entry);
            var series = renewed is null ? [] : candidates.First(other => other[^1] == renewed);
            series.Add(permit);
            if (renewed is null)
            {
                all.Add(series);
            }

            Index(key, series);
        }

        return all;

        void Index(string? key, List<KnownPermit> series)
        {
            if (key is null || byKey.TryAdd(key, [series]))
            {
                return;
            }

            if (byKey[key] is { Count: < PermitMatcher.MaxCandidates } listed && !listed.Contains(series))
            {
                listed.Add(series);
            }
        }
    }

    /// <remarks>Another purpose on some of the same days is a second permit, such as one for a second car.</remarks>
    private static bool IsRenewal(KnownPermit permit, PermitEntry entry) =>
        permit.IsHeldBy(entry)
        && PermitKinds.AreCompatible(permit.Entry, entry)
        && !permit.HasSameTerm(entry)
        && PermitMatcher.AreCompatible(permit.Entry.Siret, entry.Siret)
        && (HasPurpose(permit, entry) || !permit.Overlaps(entry));

    /// <summary>Returns whether an entry contradicts neither the purpose nor the details of a permit.</summary>
    internal static bool HasPurpose(KnownPermit permit, PermitEntry entry) =>
        PermitMatcher.AreCompatible(permit.Entry.Purpose, entry.Purpose)
        && PermitMatcher.HaveCompatibleDetails(permit.Entry, entry);
}
