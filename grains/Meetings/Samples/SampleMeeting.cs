namespace Actors.Meetings;

/// <summary>What it takes to serve, stage and remove the sample meetings.</summary>
public static class SampleMeeting
{
    public const string JoinPath = "/sample/join";

    /// <summary>Erases the meeting, or the rows that an interrupted creation or erasure has left.</summary>
    public static async Task EraseAsync(IMeetingGrain grain)
    {
        var meeting = await grain.GetAsync();
        var recordId = meeting is null
            ? Guid.Empty
            : MeetingRecord.GetId(meeting.Id, MeetingRecord.NoLink, meeting.Created);
        await grain.EraseAsync(recordId);
    }

    /// <summary>Returns the state as if Actors had observed these visits. The usual rules then give its outcome.</summary>
    internal static MeetingState Stage(
        Guid id,
        MeetingState state,
        ImmutableArray<SampleVisit> visits,
        TimeZoneInfo zone
    )
    {
        var meeting = state.GetMeeting();
        if (!meeting.IsSample)
        {
            throw new InvalidOperationException("Only a sample meeting can have made-up visits.");
        }

        // A guest can be absent only if she was invited in time.
        var start = MeetingHours.Of(meeting, zone).Start;
        var invited = state.WithEachLink(link => link with { Created = start.AddDays(-1) });
        var evidence = MeetingEvidence.None with { WasReachable = true };
        List<AttendanceEntry> attendance = [];
        foreach (var visit in visits)
        {
            var link = invited.FindActiveLink(visit.LinkId)!;
            var role = link.Content.Role;
            var arrived = start.AddMinutes(visit.Arrived);
            var stoppedWaiting = start.AddMinutes(visit.Admitted ?? visit.Left);
            var left = start.AddMinutes(visit.Left);
            if (arrived < stoppedWaiting)
            {
                evidence = evidence.Add(new(link.Number, role, VisitKind.Waited, arrived, stoppedWaiting));
            }

            if (visit.Admitted is not null)
            {
                invited = invited.WithLink(link with { FirstUsed = stoppedWaiting, Joined = 1 });
                attendance.Add(
                    new(
                        MeetingRecord.GetId(id, link.Number, link.Created),
                        link.Content.Id,
                        link.Content.Name,
                        IsModerator: role is MeetingRole.Agent,
                        stoppedWaiting,
                        left,
                        left - stoppedWaiting,
                        IsPresent: false
                    )
                );
            }
        }

        var haveMet = attendance.Count > 1;
        var lastMet = haveMet ? attendance.Min(entry => entry.LastSeen) : (DateTimeOffset?)null;
        return invited with { Attendance = attendance, Evidence = evidence with { LastMet = lastMet } };
    }
}
