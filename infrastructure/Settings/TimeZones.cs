using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using NodaTime.TimeZones;

namespace Actors.Settings;

/// <summary>Finds time zones by IANA id, such as <c>Europe/Paris</c>, on every operating system.</summary>
/// <remarks>
/// <see cref="TimeZoneInfo"/> alone cannot find these ids on Windows. It needs ICU for that, and this program runs
/// without ICU (invariant globalization).
/// </remarks>
public static class TimeZones
{
    private static readonly ConcurrentDictionary<string, TimeZoneInfo> s_windowsZones = new(StringComparer.Ordinal);

    /// <exception cref="TimeZoneNotFoundException">The id is unknown.</exception>
    public static TimeZoneInfo Find(string id) =>
        TryFind(id, out var zone) ? zone : throw new TimeZoneNotFoundException($"The time zone '{id}' was not found.");

    public static bool TryFind(string id, [NotNullWhen(true)] out TimeZoneInfo? zone) =>
        TimeZoneInfo.TryFindSystemTimeZoneById(id, out zone)
        || (OperatingSystem.IsWindows() && TryFindOnWindows(id, out zone));

    /// <summary>
    /// Returns whether this is an IANA id that this machine knows. Unlike <see cref="TryFind"/>, it rejects Windows ids
    /// and file names such as <c>localtime</c>, which browsers do not understand.
    /// </summary>
    public static bool IsIanaId(string id) =>
        TzdbDateTimeZoneSource.Default.CanonicalIdMap.ContainsKey(id) && TryFind(id, out _);

    /// <summary>Returns the IANA ids that a person can choose from: UTC, and one for each region of each country.</summary>
    public static IEnumerable<string> ListIanaIds() =>
        (TzdbDateTimeZoneSource.Default.ZoneLocations ?? []).Select(location => location.ZoneId).Append("UTC");

    /// <summary>Returns the id for a browser's zone, or null. Browsers use former names like Asia/Calcutta.</summary>
    public static string? FindIanaId(string reported)
    {
        _ = TzdbDateTimeZoneSource.Default.CanonicalIdMap.TryGetValue(reported, out var canonical);
        var id = ListIanaIds().Contains(reported, StringComparer.Ordinal) ? reported : canonical;
        return id is not null && IsIanaId(id) ? id : null;
    }

    private static bool TryFindOnWindows(string id, [NotNullWhen(true)] out TimeZoneInfo? zone)
    {
        if (
            !TzdbDateTimeZoneSource.Default.TzdbToWindowsIds.TryGetValue(id, out var windowsId)
            || !TimeZoneInfo.TryFindSystemTimeZoneById(windowsId, out var windowsZone)
        )
        {
            zone = null;
            return false;
        }

        // Give the Windows time zone the IANA id, because emails and exports show the id.
        zone = s_windowsZones.GetOrAdd(id, CopyWithId, windowsZone);
        return true;
    }

    private static TimeZoneInfo CopyWithId(string id, TimeZoneInfo zone) =>
        TimeZoneInfo.CreateCustomTimeZone(
            id,
            zone.BaseUtcOffset,
            zone.DisplayName,
            zone.StandardName,
            zone.DaylightName,
            zone.GetAdjustmentRules()
        );
}
