namespace Actors.Api.Tallying.Attendees;

/// <summary>The wording that the console and the printed roll share.</summary>
internal static class RollTexts
{
    public static string FormatPresent(Language language, long count) =>
        language.N("{count} present", "{count} present", count);

    public static string FormatNotCheckedOut(Language language, long count) =>
        language.N("{count} not checked out", "{count} not checked out", count);

    public static string FormatMissing(Language language, long count) =>
        language.N("{count} missing", "{count} missing", count);

    public static string FormatAway(Language language, long count) =>
        language.N("{count} not with the group", "{count} not with the group", count);

    /// <summary>A group leaves a stop without a scan, so those counted there may have moved on.</summary>
    public static string FormatCounted(Language language, long count) =>
        language.N("{count} counted", "{count} counted", count);

    public static bool HasHeadCounts(EntryRules rules) => rules.Zones.Any(zone => zone.HeadCount);

    /// <summary>Labels an attendee's part of a head count.</summary>
    public static string GetHeadCountLabel(Language language, string? state) =>
        state switch
        {
            RollStates.Present => language.P("attendee status", "Counted"),
            RollStates.NotCheckedOut => language.P("attendee status", "Not checked out"),
            RollStates.Missing => language.P("attendee status", "Missing"),
            _ => language.P("attendee status", "Not with the group"),
        };

    /// <summary>Only for an attendee who is away does an exit mean more than a sighting.</summary>
    /// <param name="time">The formatted time of <paramref name="seen"/>.</param>
    public static string DescribeLastSeen(
        Language language,
        EntryRules rules,
        string? state,
        LastSeen seen,
        string time
    )
    {
        var zone = AdmissionTexts.GetZoneName(language, rules, seen.Zone);
        return seen.IsExit && state == RollStates.Away
            ? language.L("Checked out: {zone}, {time}", zone, time)
            : language.L("Last seen: {zone}, {time}", zone, time);
    }

    /// <summary>Labels the main zone's occupancy, so that it is not taken for that of all zones.</summary>
    public static string GetOccupancyLabel(Language language, EntryRules rules)
    {
        var label = HasHeadCounts(rules) ? language.P("number of attendees", "Counted") : language.L("Present now");
        return FindZoneName(language, rules, Zone.MainId) is { } zone ? $"{label} ({zone})" : label;
    }

    /// <summary>Labels a status in one zone. "Not arrived" would be wrong for an attendee of another zone.</summary>
    public static string GetStatusLabel(Language language, EntryRules rules, string status) =>
        status == AttendeeStatuses.Expected && rules.Zones.Length > 1
            ? language.P("attendee status", "Not arrived here")
            : AttendanceLabels.GetStatusLabel(status, language);

    public static string GetTypeName(Language language, EntryRules rules, string? type) =>
        type is null or RollFilter.NoType ? language.L("No ticket type") : AdmissionTexts.GetTypeName(rules, type);

    /// <summary>Returns the name of a zone, or null if the event has no other zone to tell it from.</summary>
    public static string? FindZoneName(Language language, EntryRules rules, string zoneId) =>
        rules.Zones.Length > 1 ? AdmissionTexts.GetZoneName(language, rules, zoneId) : null;
}
