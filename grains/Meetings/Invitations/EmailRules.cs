namespace Actors.Meetings;

/// <summary>Decides when a reminder email is due, and whether a queued email is still true.</summary>
internal static class EmailRules
{
    private static readonly TimeSpan s_reminderLeadTime = TimeSpan.FromDays(1);

    /// <summary>Returns when the reminder of a link's latest invitation is due, or null if it has none.</summary>
    /// <remarks>An invitation or an update that was sent on the day of the reminder, or later, replaces it.</remarks>
    public static DateTimeOffset? FindReminderTime(
        StoredMeeting meeting,
        StoredLink link,
        TimeZoneInfo zone,
        DateTimeOffset now
    )
    {
        if (
            meeting is not { Content.EmailsReminder: true, Closed: null }
            || link is not { Content.Role: MeetingRole.User, Revoked: null, Invited: { } invited }
            || link.HasExpired(now)
            || meeting.GetStartTime(zone, link) is not { Year: <= MeetingPlan.MaxYear } start
            || start <= now
        )
        {
            return null;
        }

        var due = start - s_reminderLeadTime;
        return zone.ToLocalTime(link.Rescheduled ?? invited).Date < zone.ToLocalTime(due).Date ? due : null;
    }

    /// <summary>A spent link would not work, and only staff decide to give its holder a new one.</summary>
    public static bool WantsReminder(StoredLink link) => link.Declined is null && !link.IsSpent();

    /// <summary>Returns the numbers of the active links whose latest email is unsent, or left only after the start.</summary>
    /// <remarks>An email without a status was sent long ago. See <see cref="InvitationLog"/>.</remarks>
    public static ImmutableArray<int> ListUnreached(
        IEnumerable<StoredLink> links,
        IEnumerable<InvitationMailStatus> mails,
        MeetingHours hours
    ) =>
        [
            .. from link in links
            join mail in mails on $"{link.Number}" equals mail.LinkNumber
            let wasLate = mail.SentAt > hours.Start && (link.Rescheduled ?? link.Invited) < hours.Start
            where link.Revoked is null && (mail.State is not MailState.Sent || wasLate)
            select link.Number,
        ];

    /// <summary>Returns whether a link's latest email did not leave in time. Staff can send another after the end.</summary>
    public static bool HasMissedMeeting(MeetingState state, StoredLink link, TimeZoneInfo zone) =>
        state.Meeting is { } meeting
        && state.Evidence.IsUnreached(link)
        && (link.Rescheduled ?? link.Invited) < MeetingHours.Of(meeting, zone).End;

    /// <summary>Returns the link of a queued email's recipient, or null if the email is no longer true.</summary>
    public static StoredLink? FindRecipientIfCurrent(
        string mailId,
        Guid meetingId,
        MeetingState state,
        TimeZoneInfo zone,
        DateTimeOffset now
    )
    {
        return state.Links.Find(link => IsCurrentInvitation(link) || IsCurrentReminder(link))
            ?? DeclineRules.FindHostIfCurrent(mailId, meetingId, state, zone, now);

        bool IsCurrentInvitation(StoredLink link) =>
            InvitationSender.IsLatest(mailId, meetingId, link) && !HasMissedMeeting(state, link, zone);

        bool IsCurrentReminder(StoredLink link) =>
            mailId == InvitationSender.GetReminderId(meetingId, link.Number, link.Created, link.Sequence)
            && WantsReminder(link)
            && FindReminderTime(state.GetMeeting(), link, zone, now) is not null;
    }
}
