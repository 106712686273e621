namespace Actors.Api.Meetings;

/// <summary>A meeting's current and past attendees, and the delivery status of its invitations.</summary>
/// <param name="ServerAnswers">Whether BigBlueButton is reachable. If not, the attendees may be out of date.</param>
internal sealed record MeetingAttendance(
    string Server,
    bool ServerAnswers,
    IReadOnlyList<MeetingAttendee> Attendees,
    IReadOnlyList<InvitationMailStatus> Invitations,
    IReadOnlyList<AttendanceEntry> History,
    IReadOnlyList<MeetingWait> Waits
);
