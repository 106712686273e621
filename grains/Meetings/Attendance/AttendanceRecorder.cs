namespace Actors.Meetings;

/// <summary>
/// Records who attended and for how long. BigBlueButton's API reports only the current attendees, so the durations come
/// from comparing successive polls.
/// </summary>
internal sealed class AttendanceRecorder(
    MeetingIndexer indexer,
    SavedMeeting saved,
    IGrainFactory grains,
    IOptions<MeetingOptions> options,
    TimeProvider time
)
{
    private const int MaxAttendeeNameLength = 250;

    private static readonly TimeSpan s_serverTimeout = TimeSpan.FromSeconds(1);

    private TimeSpan MaxObservationGap => (AttendanceLog.ReportInterval + options.Value.PollInterval) * 3;

    public Task<ImmutableArray<AttendanceEntry>> ListAsync()
    {
        // If the end of a conference was missed, its attendees are still stored as present.
        var oldest = time.GetUtcNow() - MaxObservationGap;
        var entries = saved.Attendance.Select(entry =>
            entry.LastSeen < oldest ? entry with { IsPresent = false } : entry
        );
        return Task.FromResult(entries.ToImmutableArray());
    }

    /// <summary>Returns the attendance to store after a poll, and adds the new attendees to the record index.</summary>
    public async Task<ImmutableArray<AttendanceEntry>> ObserveAsync(StoredMeeting meeting, MeetingPresence presence)
    {
        if (await TryGetAttendeesAsync(meeting, presence) is not { } attendees)
        {
            return saved.Attendance;
        }

        var present = await IdentifyAsync(meeting, attendees, presence.At);
        var next = AttendanceLog.Update(saved.Attendance, present, presence.At, MaxObservationGap);
        var newRecords = next.Skip(saved.Attendance.Length)
            .Where(entry => entry.LinkId is null)
            .Select(entry => MeetingRecord.ForAttendee(saved.Id, entry))
            .ToList();
        if (newRecords.Count > 0)
        {
            await indexer.AddRecordsAsync(newRecords);
        }

        return next;
    }

    /// <summary>Returns null if the server's grain does not respond. The next report then catches up.</summary>
    private async Task<ImmutableArray<MeetingAttendee>?> TryGetAttendeesAsync(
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
            return await server.GetAttendeesAsync(saved.Id).WaitAsync(s_serverTimeout, time);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            return null;
        }
    }

    /// <summary>Matches attendees with their personal links, and leaves out the people who have been erased.</summary>
    private async Task<List<AttendanceEntry>> IdentifyAsync(
        StoredMeeting meeting,
        ImmutableArray<MeetingAttendee> attendees,
        DateTimeOffset at
    )
    {
        var linksByUserId = new Dictionary<string, StoredLink>();
        foreach (var used in saved.Links.Where(candidate => candidate.Joined > 0))
        {
            linksByUserId[await saved.Keys.DeriveUserIdAsync(used)] = used;
        }

        var erased = (saved.State.ErasedAttendees ?? []).ToHashSet();
        var present = new List<AttendanceEntry>();
        foreach (var attendee in attendees)
        {
            var userId = attendee.UserId ?? "";
            var link = linksByUserId.GetValueOrDefault(userId);
            var id = link is null
                ? MeetingRecord.GetAttendeeId(saved.Id, meeting.Created, attendee)
                : MeetingRecord.GetId(saved.Id, link.Number, link.Created);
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
