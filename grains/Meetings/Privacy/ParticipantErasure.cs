namespace Actors.Meetings;

/// <summary>Computes what the erasure of one participant removes from a meeting.</summary>
/// <param name="Link">The participant's personal link, or null for an attendee who used a shared link.</param>
/// <param name="CoversRecordings">
/// Whether only this person and agents have attended, so that the recordings are about this person.
/// </param>
internal sealed record ParticipantErasure(Guid RecordId, StoredLink? Link, bool CoversRecordings)
{
    /// <summary>Returns null if the meeting has neither a link nor an attendee with this record ID.</summary>
    public static ParticipantErasure? Find(Guid meetingId, MeetingState state, Guid recordId)
    {
        var link = state.Links.Find(known => MeetingRecord.GetId(meetingId, known.Number, known.Created) == recordId);
        var attendance = state.GetAttendance();
        var attendee = attendance.FirstOrDefault(entry => entry.Id == recordId);
        var isOnlyGuest =
            attendee is { IsModerator: false } && attendance.All(other => other.IsModerator || other.Id == recordId);
        return link is null && attendee is null ? null : new(recordId, link, isOnlyGuest);
    }

    /// <summary>Returns the state without the participant, and with the keyed hashes that keep them out.</summary>
    public async Task<MeetingState> ApplyAsync(MeetingState state, MeetingKeys keys, int maxLinks)
    {
        var attendeeKey = Link is null ? $"{RecordId}" : await keys.DeriveUserIdAsync(Link);
        var erasedAttendees = (state.ErasedAttendees ?? []).Append(attendeeKey);
        var next = state with
        {
            Attendance = [.. state.GetAttendance().Where(entry => entry.Id != RecordId)],
            ErasedAttendees = [.. erasedAttendees.TakeLast(AttendanceLog.MaxEntries)],
            PendingHistory = state
                .PendingHistory?.FindAll(entry => Link is null || entry.Part != Link.Number)
                .ConvertAll(entry => entry with { Reason = null }),
        };
        if (Link is null)
        {
            return next;
        }

        var hashes = (state.ErasedLinks ?? []).Append(await keys.HashLinkAsync(Link.Content));
        var links = state.Links.FindAll(link => link.Number != Link.Number);

        // The reason for cancelling a meeting with one guest is likely to be about that guest.
        var wasOnlyGuest =
            Link.Content.Role is MeetingRole.User && !links.Exists(link => link.Content.Role is MeetingRole.User);
        return next with
        {
            Meeting = wasOnlyGuest ? state.GetMeeting() with { CancellationReason = null } : state.Meeting,
            Links = links,
            Evidence = state.Evidence.Without(visit => visit.Link == Link.Number),
            Occurrences = state.Occurrences.ConvertAll(occurrence => occurrence.Without(Link)),
            ErasedLinks = [.. hashes.TakeLast(maxLinks)],
        };
    }
}
