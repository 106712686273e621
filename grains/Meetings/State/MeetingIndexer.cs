namespace Actors.Meetings;

/// <summary>Keeps the tables through which a meeting is found in step with its grain's state.</summary>
internal sealed class MeetingIndexer(
    MeetingList list,
    AppointmentStore appointments,
    InvitationLog invitations,
    HostAccounts hosts,
    MeetingRecordIndex records,
    MeetingEndedWebhooks events,
    IOptions<PublicOptions> organisation,
    TimeProvider time
)
{
    /// <summary>Writes the meeting's row in <see cref="MeetingList"/>, its hosts, and the records of its people.</summary>
    public async Task UpdateAsync(Guid meetingId, MeetingState state)
    {
        await UpdateRecordsAsync(meetingId, state);
        await list.SaveAsync(meetingId, state.GetMeeting(), organisation.Value.Zone, CancellationToken.None);
        await UpdateAppointmentAsync(meetingId, state);
    }

    /// <summary>Adds the new attendees who have no personal link, and therefore no record yet.</summary>
    public async Task AddAttendeesAsync(Guid meetingId, IEnumerable<AttendanceEntry> arrivals)
    {
        var added = arrivals
            .Where(entry => entry.LinkId is null)
            .Select(entry => MeetingRecord.ForAttendee(meetingId, entry))
            .ToList();
        if (added.Count > 0)
        {
            await records.AddAsync(added, CancellationToken.None);
        }
    }

    public async Task RemoveRowsAsync(Guid meetingId)
    {
        await events.RemoveAsync(meetingId, CancellationToken.None);
        await list.RemoveAsync(meetingId, CancellationToken.None);

        // An interrupted erasure finds the meeting through the index, so its rows are removed last.
        await records.ReplaceAsync(meetingId, [], CancellationToken.None);
    }

    private async Task UpdateAppointmentAsync(Guid meetingId, MeetingState state)
    {
        var meeting = state.GetMeeting();

        // Cancelling revokes all links, but the list still shows whose meeting it was.
        var links = state.Links.Where(link => link.Revoked is null || link.Revoked == meeting.Closed).ToList();

        // A meeting that is over keeps the hosts who have left since.
        var end = meeting.GetEndTime(organisation.Value.Zone);
        var overAt = new[] { end, meeting.Closed }.Min();
        var pastHostLinks = state.Links.Where(link => link.HolderLeft > overAt);
        var outcomes = new OutcomeRules(state, organisation.Value.Zone);
        var details = new AppointmentDetails(
            end,
            await hosts.ListAsync(meeting, [.. links.Union(pastHostLinks)]),
            ParticipantNames.ListGuests(meeting.Content, links),
            links.Count(link => link.Content.Role is MeetingRole.User),
            links.Count(link => link.Declined is not null),
            outcomes.Find(time.GetUtcNow()),
            outcomes.FindGuestWait()
        );
        await appointments.SaveAsync(meetingId, details, CancellationToken.None);
        await invitations.SaveAsync(meetingId, state.Links, listed: links, CancellationToken.None);
    }

    private Task UpdateRecordsAsync(Guid meetingId, MeetingState state)
    {
        // An attendee has the same record ID as their personal link, and needs a record only without that link.
        var attendees = state.GetAttendance().Select(entry => MeetingRecord.ForAttendee(meetingId, entry));
        var all = MeetingRecord
            .ListFor(meetingId, state.Meeting, state.Links)
            .Concat(attendees)
            .DistinctBy(record => record.Id);
        return records.ReplaceAsync(meetingId, all, CancellationToken.None);
    }
}
