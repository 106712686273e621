namespace Actors.Tallying.Events;

/// <summary>
/// Calculates when a ticket type may enter a zone. A certificate is entitled to enter if it is not revoked, and its
/// validity overlaps one of those times.
/// </summary>
internal static class Entitlements
{
    public static TimeWindow Always { get; } = new(DateTimeOffset.UnixEpoch, DateTimeOffset.MaxValue);

    /// <summary>Returns the parts of a period in which the zone is open and accepts the ticket type.</summary>
    /// <param name="type">The ID of the ticket type, or null for a certificate that has none.</param>
    public static IEnumerable<TimeWindow> GetWindows(EntryRules rules, Zone zone, string? type, TimeWindow period)
    {
        if (zone.Types is { } allowed && (type is null || !allowed.Contains(type)))
        {
            return [];
        }

        var openingTimes = Intersect(period.From < period.Until ? [period] : [], zone.Windows);
        return Intersect(openingTimes, rules.FindType(type)?.Windows);
    }

    /// <summary>Returns the same times as the fewest possible windows, in order.</summary>
    public static List<TimeWindow> Merge(IEnumerable<TimeWindow> windows)
    {
        var merged = new List<TimeWindow>();
        foreach (var window in windows.OrderBy(window => window.From))
        {
            if (merged is not [.., var last] || last.Until < window.From)
            {
                merged.Add(window);
            }
            else if (last.Until < window.Until)
            {
                merged[^1] = last with { Until = window.Until };
            }
        }

        return merged;
    }

    /// <param name="limits">The allowed times, or null for no limit.</param>
    public static IEnumerable<TimeWindow> Intersect(IEnumerable<TimeWindow> windows, TimeWindow[]? limits) =>
        limits is null
            ? windows
            : windows.SelectMany(_ => limits, GetOverlap).Where(overlap => overlap.From < overlap.Until);

    public static TimeWindow GetOverlap(TimeWindow first, TimeWindow second) =>
        new(
            first.From > second.From ? first.From : second.From,
            first.Until < second.Until ? first.Until : second.Until
        );
}
