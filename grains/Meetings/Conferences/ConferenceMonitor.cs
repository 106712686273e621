namespace Actors.Meetings;

/// <summary>Reads who is in a conference, and reports the counts to the webhooks and the waiting room.</summary>
internal sealed class ConferenceMonitor(
    MeetingEndedWebhooks events,
    MeetingSecrets secrets,
    BbbServerProvider servers,
    IGrainFactory grains,
    IOptions<MeetingOptions> options,
    TimeProvider time
)
{
    private const int MaxAttendeeNameLength = 250;

    private static readonly TimeSpan s_serverTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The longest time between two reports of a running conference, unless there is an outage.</summary>
    public TimeSpan MaxObservationGap => (AttendanceLog.ReportInterval + options.Value.PollInterval) * 3;

    /// <summary>Returns the participant counts, or null if the server's grain has none or does not respond.</summary>
    public async Task<MeetingPresence?> TryGetPresenceAsync(Guid meetingId, string server)
    {
        try
        {
            return await grains.GetBbbServerGrain(server).GetPresenceAsync(meetingId).WaitAsync(s_serverTimeout, time);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            return null;
        }
    }

    /// <summary>
    /// Returns since when the meeting's server has not responded. Returns null if it responds, or if a join would move
    /// the conference to another server of the pool.
    /// </summary>
    public async Task<DateTimeOffset?> FindOutageStartAsync(StoredMeeting meeting)
    {
        if (await TryGetStatusAsync(meeting.Server) is not { SilentSince: { } since })
        {
            return null;
        }

        var pool = await servers.ReadOrUseCacheAsync();
        var spares = pool.GetServerNames(meeting.Content.Slug).Where(name => pool.All[name].Weight > 0);
        var statuses = await Task.WhenAll(spares.Select(TryGetStatusAsync));
        return statuses.Any(status => status is { Answers: true }) ? null : since;
    }

    public async Task PublishAsync(Guid meetingId, StoredMeeting meeting, MeetingPresence presence)
    {
        await events.RecordStatusAsync(meetingId, meeting.Server, meeting.Content, presence);
        await grains.GetWaitingRoomGrain().UpdatePresenceAsync(meetingId, presence);
    }

    /// <summary>Returns the attendance after a poll, with the new arrivals at its end.</summary>
    /// <remarks>BigBlueButton reports only the current attendees, so durations come from successive polls.</remarks>
    public async Task<ImmutableArray<AttendanceEntry>> ObserveAttendanceAsync(
        Guid meetingId,
        MeetingState state,
        MeetingPresence presence
    )
    {
        if (await TryGetAttendeesAsync(meetingId, state.GetMeeting(), presence) is not { } attendees)
        {
            return state.GetAttendance();
        }

        var present = await IdentifyAsync(meetingId, state, attendees, presence.At);
        return AttendanceLog.Update(state.GetAttendance(), present, presence.At, MaxObservationGap);
    }

    /// <summary>
    /// Returns the state with what is known of the joins that were never listed, or the same instance.
    /// </summary>
    public async Task<MeetingState> CheckJoinsAsync(MeetingState state)
    {
        var now = time.GetUtcNow();
        return JoinChecks.FindDueTime(state) <= now && await TryGetStatusAsync(state.GetMeeting().Server) is { } server
            ? JoinChecks.Check(state, server.AnsweredSince, options.Value.PollInterval, now)
            : state;
    }

    /// <summary>Returns null if the server's grain does not respond.</summary>
    public async Task<BbbServerStatus?> TryGetStatusAsync(string server)
    {
        try
        {
            return await grains.GetBbbServerGrain(server).GetStatusAsync().WaitAsync(s_serverTimeout, time);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            return null;
        }
    }

    /// <summary>Returns null if the server's grain does not respond. The next report then catches up.</summary>
    private async Task<ImmutableArray<MeetingAttendee>?> TryGetAttendeesAsync(
        Guid meetingId,
        StoredMeeting meeting,
        MeetingPresence presence
    )
    {
        if (presence.Participants == 0)
        {
            return ImmutableArray<MeetingAttendee>.Empty;
        }

        try
        {
            var server = grains.GetBbbServerGrain(meeting.Server);
            return await server.GetAttendeesAsync(meetingId).WaitAsync(s_serverTimeout, time);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            return null;
        }
    }

    /// <summary>Matches attendees with their personal links, and leaves out the people who have been erased.</summary>
    private async Task<List<AttendanceEntry>> IdentifyAsync(
        Guid meetingId,
        MeetingState state,
        ImmutableArray<MeetingAttendee> attendees,
        DateTimeOffset at
    )
    {
        var keys = new MeetingKeys(meetingId, secrets);
        var linksByUserId = new Dictionary<string, StoredLink>();
        foreach (var used in state.Links.Where(candidate => candidate.Joined > 0))
        {
            linksByUserId[await keys.DeriveUserIdAsync(used)] = used;
        }

        var erased = (state.ErasedAttendees ?? []).ToHashSet();
        var present = new List<AttendanceEntry>();
        foreach (var attendee in attendees)
        {
            var userId = attendee.UserId ?? "";
            var link = linksByUserId.GetValueOrDefault(userId);
            var id = link is null
                ? MeetingRecord.GetAttendeeId(meetingId, state.GetMeeting().Created, attendee)
                : MeetingRecord.GetId(meetingId, link.Number, link.Created);
            if (erased.Contains(userId) || erased.Contains($"{id}"))
            {
                continue;
            }

            var name = link?.Content.Name ?? string.Concat(attendee.Name.EnumerateRunes().Take(MaxAttendeeNameLength));
            present.Add(new(id, link?.Content.Id, name, attendee.IsModerator, at, at, TimeSpan.Zero, IsPresent: true));
        }

        return present;
    }
}
