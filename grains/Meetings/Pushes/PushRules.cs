namespace Actors.Meetings;

/// <summary>Decides which pushes the holder of a personal link gets, when, and for how long they stay true.</summary>
/// <param name="remindBefore">See <see cref="MeetingOptions.RemindBefore"/>.</param>
internal sealed class PushRules(StoredMeeting meeting, TimeZoneInfo zone, TimeSpan remindBefore, DateTimeOffset now)
{
    private const int DefaultDurationMinutes = 60;

    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);

    /// <summary>The shortest time for which a cancellation stays in the user's list.</summary>
    private static readonly TimeSpan s_minCancellationLife = TimeSpan.FromDays(7);

    public bool IsActive(StoredLink link) => link.Revoked is null && meeting.Closed is null;

    /// <summary>Returns whether the link's latest notice is still true.</summary>
    public bool IsNoticeTrue(StoredLink link) => IsActive(link) || link.Notice?.Kind is PushKind.Cancelled;

    /// <summary>A link that is revoked after its meeting cancels nothing.</summary>
    public bool WantsNotice(StoredLink link) =>
        IsNoticeTrue(link) && !link.HasExpired(now) && !(meeting.GetEndTime(zone, link) <= now);

    /// <summary>Returns when the reminder shortly before the start is due, or null if there is none to send.</summary>
    public DateTimeOffset? FindStartingSoonTime(StoredLink link) =>
        link.Declined is null ? FindStartToRemindOf(link) - remindBefore : null;

    /// <summary>Returns when a guest's reminder on the day before is due, or null if there is none to send.</summary>
    /// <remarks>A booking or a notice in the last 24 hours replaces it.</remarks>
    public DateTimeOffset? FindDayBeforeTime(StoredLink link)
    {
        if (link.Content.Role is not MeetingRole.User || link.RemindedNotice == link.CountNotices())
        {
            return null;
        }

        var due = FindStartToRemindOf(link) - s_day;
        return (link.Notice?.At ?? link.Created) < due ? due : null;
    }

    /// <summary>Returns the start that the push names, or null if the meeting has none.</summary>
    public DateTimeOffset? FindShownStart(StoredLink link, PushKind kind) =>
        kind is PushKind.StartingSoon
            ? meeting.GetStartTime(zone, link)
            : CalendarAttachment.GetTimeRange(meeting.Content, link.Content, zone)?.Start;

    /// <summary>Returns until when the push is delivered and listed.</summary>
    public DateTimeOffset GetExpiry(StoredLink link, PushKind kind)
    {
        var start = meeting.GetStartTime(zone, link);
        var end = meeting.GetEndTime(zone, link);
        var minutes = MeetingPlan.Parse(meeting.Content.Metadata, zone).DurationMinutes ?? DefaultDurationMinutes;
        var expiry = kind switch
        {
            PushKind.StartingSoon => start?.AddMinutes(minutes),
            PushKind.DayBefore => start,
            PushKind.Cancelled => new[] { end, now + s_minCancellationLife }.Max(),
            _ => end,
        };
        return expiry ?? now + s_day;
    }

    /// <summary>Quiet hours must not hold back news about the next 24 hours, which could then come too late.</summary>
    public bool IsUrgent(StoredLink link, PushKind kind) =>
        kind switch
        {
            PushKind.StartingSoon => true,
            PushKind.DayBefore => false,
            _ => IsNear(meeting.GetStartTime(zone, link)) || IsNear(link.Notice?.FormerStart),
        };

    private bool IsNear(DateTimeOffset? start) => start > now - TimeSpan.FromHours(1) && start <= now + s_day;

    private DateTimeOffset? FindStartToRemindOf(StoredLink link)
    {
        var isPending = link is { IsReminded: false, Content.User: not null } && !link.HasExpired(now);
        if (!isPending || !IsActive(link) || remindBefore <= TimeSpan.Zero)
        {
            return null;
        }

        return meeting.GetStartTime(zone, link) is { Year: <= MeetingPlan.MaxYear } start && start > now ? start : null;
    }
}
