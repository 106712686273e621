namespace Actors.Meetings;

/// <summary>Erases a meeting, or one participant of it, on request.</summary>
internal sealed class MeetingEraser(
    ConferenceManager conferences,
    ConferenceTracker tracker,
    InvitationOutbox outbox,
    PushReminders pushReminders,
    MeetingIndexer indexer,
    RecordingRemover recordings,
    SavedMeeting saved,
    IOptions<MeetingOptions> options,
    TimeProvider time
)
{
    /// <summary>An erasure also covers recordings that a fast BigBlueButton clock dated in the future.</summary>
    private static readonly TimeSpan s_maxBbbClockSkew = TimeSpan.FromHours(12);

    public async Task EraseLinkAsync(Guid recordId)
    {
        var link = saved.Links.FirstOrDefault(known =>
            MeetingRecord.GetId(saved.Id, known.Number, known.Created) == recordId
        );
        var attendee = saved.Attendance.FirstOrDefault(entry => entry.Id == recordId);
        if (saved.Meeting is { } meeting && (link is not null || attendee is not null))
        {
            if (attendee is not null && IsOnlyGuest(attendee))
            {
                await recordings.QueueDeletionAsync(meeting, time.GetUtcNow(), isErasure: true);
            }

            if (link is { Content.Role: MeetingRole.User })
            {
                await outbox.RecallHostInvitationsAsync();
            }

            var attendeeKey = link is null ? $"{recordId}" : await saved.Keys.DeriveUserIdAsync(link);
            var erasedAttendees = (saved.State.ErasedAttendees ?? []).Append(attendeeKey);
            var next = saved.State with
            {
                Attendance = [.. saved.Attendance.Where(entry => entry.Id != recordId)],
                ErasedAttendees = [.. erasedAttendees.TakeLast(AttendanceLog.MaxEntries)],
            };
            if (link is not null)
            {
                await pushReminders.DeleteAsync([link]);
                var hash = await saved.Keys.HashLinkAsync(link.Content);
                var hashes = (saved.State.ErasedLinks ?? []).Append(hash).TakeLast(options.Value.MaxLinks);
                next = next with { Links = [.. saved.Links.Remove(link)], ErasedLinks = [.. hashes] };
            }

            await saved.StoreAsync(next);
        }

        if (saved.Meeting is { } kept)
        {
            await outbox.SendAllPendingAsync(kept);
        }

        await indexer.UpdateAppointmentAsync();
        await indexer.UpdateRecordIndexAsync();
    }

    public async Task EraseAsync(Guid recordId)
    {
        if (
            saved.Meeting is { } meeting
            && MeetingRecord.GetId(saved.Id, MeetingRecord.NoLink, meeting.Created) == recordId
        )
        {
            // Ignore the result, because an unreachable BigBlueButton server must not delay an erasure.
            await conferences.EndAsync(meeting);
            await pushReminders.DeleteAsync(saved.Links);
            await recordings.QueueDeletionAsync(meeting, time.GetUtcNow() + s_maxBbbClockSkew, isErasure: true);
            await saved.StoreAsync(new MeetingState { ErasedAt = time.GetUtcNow() });
            tracker.Reset();
        }

        if (saved.Meeting is null)
        {
            await indexer.RemoveRowsAsync();
        }
        else
        {
            await indexer.UpdateRecordIndexAsync();
        }
    }

    /// <summary>
    /// Returns whether only this person and agents have attended, so that the recordings are about this person.
    /// </summary>
    private bool IsOnlyGuest(AttendanceEntry attendee) =>
        !attendee.IsModerator && saved.Attendance.All(other => other.IsModerator || other.Id == attendee.Id);
}
