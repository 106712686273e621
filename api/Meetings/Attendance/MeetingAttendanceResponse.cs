namespace Actors.Api.Meetings;

/// <summary>A meeting's current and past attendees, and the delivery status of its invitations.</summary>
/// <param name="ServerAnswers">Whether BigBlueButton is reachable. If not, the attendees may be out of date.</param>
/// <param name="Attendees">The people who are in the conference now.</param>
/// <param name="History">The people who have attended, up to 3,000.</param>
/// <param name="Waits">Who waited or could not connect, from an hour before the start to an hour after the end.</param>
internal sealed record MeetingAttendanceResponse(
    string Server,
    bool ServerAnswers,
    IReadOnlyList<CurrentAttendee> Attendees,
    IReadOnlyList<RecordedAttendee> History,
    IReadOnlyList<InvitationDelivery> Invitations,
    IReadOnlyList<RecordedWait> Waits
)
{
    public static MeetingAttendanceResponse From(MeetingAttendance attendance) =>
        new(
            attendance.Server,
            attendance.ServerAnswers,
            [.. attendance.Attendees.Select(person => new CurrentAttendee(person.Name, person.IsModerator))],
            [.. attendance.History.Select(RecordedAttendee.From)],
            [.. attendance.Invitations.Select(mail => new InvitationDelivery(mail.Email, mail.State, mail.Error))],
            [.. attendance.Waits.Select(RecordedWait.Create)]
        );
}

/// <summary>A person who is in a conference.</summary>
internal sealed record CurrentAttendee(string Name, bool IsModerator);

/// <summary>One person's attendance of a meeting, over all its conferences.</summary>
/// <param name="LinkId">The person's personal link, or null if they used a shared link.</param>
/// <param name="DurationSeconds">The total time in the conference, without absences.</param>
internal sealed record RecordedAttendee(
    string Name,
    string? LinkId,
    bool IsModerator,
    bool IsPresent,
    DateTimeOffset FirstSeen,
    DateTimeOffset LastSeen,
    long DurationSeconds
)
{
    public static RecordedAttendee From(AttendanceEntry entry) =>
        new(
            entry.Name,
            entry.LinkId,
            entry.IsModerator,
            entry.IsPresent,
            entry.FirstSeen,
            entry.LastSeen,
            (long)entry.Duration.TotalSeconds
        );
}

/// <summary>A period in which a person had the meeting page open, or was turned away.</summary>
/// <param name="Name">The name on the link, or null if it has none.</param>
/// <param name="LinkId">The person's personal link, or null. All people who use a shared link count as one.</param>
/// <param name="Until">When the person was last seen waiting. It can be up to a minute early.</param>
/// <param name="CouldNotConnect">
/// Whether BigBlueButton failed the join, never listed the person, or was down when she left.
/// </param>
internal sealed record RecordedWait(
    string? Name,
    string? LinkId,
    bool IsModerator,
    DateTimeOffset From,
    DateTimeOffset Until,
    bool CouldNotConnect
)
{
    public static RecordedWait Create(MeetingWait wait) =>
        new(wait.Name, wait.LinkId, wait.IsModerator, wait.From, wait.Until, wait.CouldNotConnect);
}

/// <summary>The delivery status of the latest email for a personal link.</summary>
internal sealed record InvitationDelivery(string Email, MailState State, string? Error);
