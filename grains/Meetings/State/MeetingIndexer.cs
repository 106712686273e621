namespace Actors.Meetings;

/// <summary>Keeps the tables through which a meeting is found in step with its grain's state.</summary>
internal sealed class MeetingIndexer(
    Tables tables,
    AppointmentStore appointments,
    OccurrenceStore occurrences,
    InvitationLog invitations,
    HostAccounts hosts,
    MeetingRecordIndex records,
    MeetingEndedWebhooks events,
    IOptions<PublicOptions> organisation,
    TimeProvider time
)
{
    /// <summary>
    /// Returns the statements for the meeting's row in <see cref="MeetingList"/>, its hosts, and the records of its
    /// people. They write only the rows that differ from the state.
    /// </summary>
    public async Task<IEnumerable<SqlStatement>> PrepareUpdateAsync(Guid meetingId, MeetingState state) =>
        [
            ReplaceRecords(meetingId, state),
            MeetingList.Save(meetingId, state.GetMeeting(), organisation.Value.Zone),
            .. await PrepareAppointmentAsync(meetingId, state),
            .. await PrepareOccurrencesAsync(meetingId, state),
        ];

    /// <summary>Writes only the meeting's dates that are over, and their totals.</summary>
    public async Task UpdateOccurrencesAsync(Guid meetingId, MeetingState state) =>
        await tables.WriteAsync(await PrepareOccurrencesAsync(meetingId, state), CancellationToken.None);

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

    /// <summary>
    /// Removes the meeting's dates and its conference, and returns the statements that remove the rest.
    /// </summary>
    public async Task<IEnumerable<SqlStatement>> PrepareRemovalAsync(Guid meetingId)
    {
        await events.RemoveAsync(meetingId, CancellationToken.None);
        await occurrences.RemoveAsync(meetingId, before: int.MaxValue, CancellationToken.None);

        // An interrupted erasure finds the meeting through the index, so its rows are removed last.
        return [MeetingList.Remove(meetingId), records.Replace(meetingId, [])];
    }

    private async Task<IEnumerable<SqlStatement>> PrepareAppointmentAsync(Guid meetingId, MeetingState state)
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
            await hosts.ListAsync(meeting, [.. links.Union(pastHostLinks)]),
            ParticipantNames.ListGuests(meeting.Content, links),
            links.Count(link => link.Content.Role is MeetingRole.User),
            links.Count(link => link.Declined is not null),
            outcomes.Find(time.GetUtcNow()),
            outcomes.FindGuestWait()
        );
        return [appointments.Save(meetingId, details), invitations.Save(meetingId, state.Links, listed: links)];
    }

    /// <summary>Removes the occurrences that have expired, and returns the statements that store the others.</summary>
    private async Task<IEnumerable<SqlStatement>> PrepareOccurrencesAsync(Guid meetingId, MeetingState state)
    {
        var expired = state.LastOccurrence - state.Occurrences.Count;
        if (expired > 0)
        {
            await occurrences.RemoveAsync(meetingId, before: expired + 1, CancellationToken.None);
        }

        var meeting = state.GetMeeting();
        var rules = new OutcomeRules(state, organisation.Value.Zone);
        List<OccurrenceDetails> all = [];
        foreach (var earlier in state.Occurrences)
        {
            var links = state.Links.FindAll(link => earlier.Links.Contains(link.Number));
            var details = new EarlierDetails(
                earlier.Name,
                MeetingList.GetSearchKey(earlier.Name, meeting.Content.IdempotentId),
                earlier.End,
                ParticipantNames.ListGuests(meeting.Content, links),
                string.Join(", ", (await hosts.ListAsync(meeting, links)).Select(host => host.Name)),
                rules.FindGuestWait(earlier)
            );
            all.Add(new(earlier.Number, earlier.Start, earlier.Server, earlier.Outcome, earlier.Counted, details));
        }

        var now = time.GetUtcNow();
        var server = state.Evidence.Server ?? meeting.Server;
        all.Add(new(state.LastOccurrence + 1, rules.Hours.Start, server, rules.Find(now), rules.FindCounted(now)));
        return occurrences.Save(meetingId, meeting.IsSample ? all.ConvertAll(one => one with { Counted = null }) : all);
    }

    private SqlStatement ReplaceRecords(Guid meetingId, MeetingState state)
    {
        // An attendee has the same record ID as their personal link, and needs a record only without that link.
        var attendees = state.GetAttendance().Select(entry => MeetingRecord.ForAttendee(meetingId, entry));
        var all = MeetingRecord
            .ListFor(meetingId, state.Meeting, state.Links)
            .Concat(attendees)
            .DistinctBy(record => record.Id);
        return records.Replace(meetingId, all);
    }
}
