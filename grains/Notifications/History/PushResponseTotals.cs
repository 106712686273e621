namespace Actors.Notifications;

/// <summary>Merges push response statistics.</summary>
internal static class PushResponseTotals
{
    /// <summary>
    /// Sums the entries by push service, hour and HTTP status. Hours that started before <paramref name="since"/> are
    /// omitted.
    /// </summary>
    public static ImmutableArray<PushResponseStats> Aggregate(
        IEnumerable<PushResponseStats> entries,
        DateTimeOffset since
    ) =>
        [
            .. from entry in entries
            where entry.Hour >= since
            group entry by (entry.Service, entry.Hour, entry.Status) into bucket
            orderby bucket.Key.Service, bucket.Key.Hour, bucket.Key.Status
            select bucket.Aggregate(Merge),
        ];

    public static PushResponseStats Merge(PushResponseStats one, PushResponseStats other) =>
        one with
        {
            Count = one.Count + other.Count,
            Took = one.Took + other.Took,
            Longest = one.Longest > other.Longest ? one.Longest : other.Longest,
        };
}
