namespace Actors.Meetings;

/// <summary>The period in which coming to a meeting counts.</summary>
/// <param name="Start">The planned start, or the creation of a meeting without a date.</param>
/// <param name="End">The planned end or the closing, whichever is earlier. Null if the meeting has neither.</param>
internal sealed record MeetingHours(DateTimeOffset Start, DateTimeOffset? End)
{
    /// <summary>The lobby page offers to join this long before the start. An earlier visit is a trial.</summary>
    private static readonly TimeSpan s_openingLead = TimeSpan.FromMinutes(10);

    /// <summary>How long before the start and after the end a visit is still recorded.</summary>
    public static readonly TimeSpan Margin = TimeSpan.FromHours(1);

    /// <summary>A call further from the meeting's hours than this is a trial, or another use of the same links.</summary>
    private static readonly TimeSpan s_sameDay = TimeSpan.FromHours(12);

    public DateTimeOffset Opening => Start - s_openingLead;

    /// <summary>The last moment at which a late visit is recorded, or null if the meeting has no end.</summary>
    public DateTimeOffset? LastVisit => End + Margin;

    public static MeetingHours Of(StoredMeeting meeting, TimeZoneInfo zone)
    {
        // Calendars assume a duration for a room that only has an opening time, but such a room has no end.
        var plan = MeetingPlan.Parse(meeting.Content.Metadata, zone);
        var plannedEnd = plan is { Start: null, DurationMinutes: null } ? null : meeting.GetEndTime(zone);
        var end = new[] { plannedEnd ?? meeting.Content.NotAfter, meeting.Closed }.Min();

        // Dates such as 0001-01-01 and 9999-12-31 mean "always" and "never", and would overflow with a margin.
        var start =
            meeting.GetStartTime(zone) is { } planned && planned > DateTimeOffset.UnixEpoch ? planned : meeting.Created;
        return new(start, end?.Year <= MeetingPlan.MaxYear ? end : null);
    }

    public DateTimeOffset EarliestCall => Start - s_sameDay;

    public DateTimeOffset? LatestCall => End + s_sameDay;

    public bool IsNear(DateTimeOffset time) => time >= Start - Margin && !(time > LastVisit);
}
