namespace Actors.Meetings;

/// <summary>Keeps the tables through which a meeting is found in step with its grain's state.</summary>
/// <remarks>
/// Add records before the state is written and remove them afterwards, so that everything in the state can be found
/// even after a crash.
/// </remarks>
internal sealed class MeetingIndexer(
    SavedMeeting saved,
    MeetingList list,
    AppointmentStore appointments,
    HostAccounts hosts,
    MeetingRecordIndex records,
    MeetingEndedWebhooks events,
    IOptions<PublicOptions> organisation
)
{
    /// <summary>
    /// Updates this meeting's row in <see cref="MeetingList"/>. Call it after saving the grain state.
    /// </summary>
    /// <remarks>
    /// If a crash prevents this update, the row is updated by the caller's retry or by the daily expiry check.
    /// </remarks>
    public async Task UpdateMeetingListAsync()
    {
        await list.SaveAsync(saved.Id, saved.Meeting!, organisation.Value.Zone, CancellationToken.None);
        await UpdateAppointmentAsync();
    }

    /// <summary>Updates only the people in that row. Call it after saving a change to the links.</summary>
    public async Task UpdateAppointmentAsync()
    {
        if (saved.Meeting is not { } meeting)
        {
            return;
        }

        // Cancelling revokes all links, but the list still shows whose meeting it was.
        var links = saved.Links.Where(link => link.Revoked is null || link.Revoked == meeting.Closed).ToList();
        await appointments.SaveAsync(
            saved.Id,
            meeting.GetEndTime(organisation.Value.Zone),
            await hosts.ListAsync(meeting, links),
            ParticipantNames.ListGuests(meeting.Content, links),
            links.Count(link => link.Content.Role is MeetingRole.User),
            CancellationToken.None
        );
    }

    public async Task AddRecordsAsync(IEnumerable<MeetingRecord> added) =>
        await records.AddAsync(added, CancellationToken.None);

    public Task UpdateRecordIndexAsync()
    {
        // An attendee has the same record ID as their personal link, and needs a record only without that link.
        var attendees = saved.Attendance.Select(entry => MeetingRecord.ForAttendee(saved.Id, entry));
        var all = MeetingRecord
            .ListFor(saved.Id, saved.Meeting, saved.Links)
            .Concat(attendees)
            .DistinctBy(record => record.Id);
        return records.ReplaceAsync(saved.Id, all, CancellationToken.None);
    }

    public async Task RemoveRowsAsync()
    {
        await events.RemoveAsync(saved.Id, CancellationToken.None);
        await list.RemoveAsync(saved.Id, CancellationToken.None);

        // An interrupted erasure finds the meeting through the index, so its rows are removed last.
        await UpdateRecordIndexAsync();
    }
}
