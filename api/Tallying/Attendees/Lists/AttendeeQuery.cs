namespace Actors.Api.Tallying.Attendees;

/// <summary>The filters of an attendance request, as the caller wrote them. Null or empty means no filter.</summary>
/// <param name="Status">One of <see cref="StatusFilters"/>, or <c>all</c>.</param>
/// <param name="Day">A date in the form <c>2026-06-12</c>.</param>
internal sealed record AttendeeQuery(
    string? Status = null,
    string? Zone = null,
    string? Day = null,
    string? Type = null
)
{
    private const string DayFormat = "yyyy-MM-dd";
    private const int MinYear = 1971;
    private const int MaxYear = 2999;

    public static IReadOnlyList<string> StatusFilters { get; } =
    [
        AttendeeStatuses.Expected,
        AttendeeStatuses.Came,
        AttendeeStatuses.Inside,
        AttendeeStatuses.Left,
        AttendeeStatuses.Blocked,
        AttendeeStatuses.Revoked,
        AttendeeStatuses.NoShow,
        PresenceStates.NotCheckedOut,
        PresenceStates.NoExitRecorded,
        PresenceStates.CheckedOut,
    ];

    /// <summary>The ID of a readiness finding. <see cref="AttendeeListReader"/> looks up its tickets.</summary>
    public string? Finding { get; init; }

    public Guid? SessionId { get; init; }

    /// <summary>One of <see cref="PassFilters"/>.</summary>
    public string? Pass { get; init; }

    public static string FormatDay(DateOnly day) => day.ToString(DayFormat, CultureInfo.InvariantCulture);

    /// <param name="defaultStatus">The status to use if the request has none.</param>
    /// <exception cref="ProblemException">A value is invalid.</exception>
    public AttendeeFilter ToFilter(EntryRules rules, DateTimeOffset now, string defaultStatus = AttendeeStatuses.All) =>
        new(rules, now, ParseStatus() ?? defaultStatus, ParseZone(rules), ParseDay(Day, "day"), ParseType(Type))
        {
            SessionId = SessionId,
            Pass = ParsePass(),
        };

    private string? ParsePass()
    {
        if (string.IsNullOrEmpty(Pass))
        {
            return null;
        }

        return PassFilters.All.Contains(Pass, StringComparer.Ordinal)
            ? Pass
            : throw ProblemException.ForField(
                "pass",
                Translatable("'pass' must be one of: {values}.", string.Join(", ", PassFilters.All))
            );
    }

    private string? ParseStatus()
    {
        if (string.IsNullOrEmpty(Status))
        {
            return null;
        }

        string[] allowed = [.. StatusFilters, AttendeeStatuses.All];
        return allowed.Contains(Status)
            ? Status
            : throw ProblemException.ForField(
                "status",
                Translatable("'status' must be one of: {values}.", string.Join(", ", allowed))
            );
    }

    private string? ParseZone(EntryRules rules)
    {
        if (string.IsNullOrEmpty(Zone))
        {
            return null;
        }

        var allowed = rules.Zones.Select(zone => zone.Id).ToList();
        return allowed.Contains(Zone)
            ? Zone
            : throw ProblemException.ForField(
                "zone",
                Translatable("'zone' must be one of: {values}.", string.Join(", ", allowed))
            );
    }

    public static DateOnly? ParseDay(string? text, string field)
    {
        if (string.IsNullOrEmpty(text))
        {
            return null;
        }

        var isDate = Times.TryParseDate(text, out var day);
        return isDate && day.Year is >= MinYear and <= MaxYear
            ? day
            : throw ProblemException.ForField(
                field,
                Translatable("'{field}' must be a date such as 2026-06-12.", field)
            );
    }

    public static string? ParseType(string? type)
    {
        if (string.IsNullOrEmpty(type))
        {
            return null;
        }

        return TextRules.IsSlug(type)
            ? type
            : throw ProblemException.ForField(
                "type",
                Translatable("'type' must be 1 to 64 characters from a-z, 0-9, - and _.")
            );
    }
}
