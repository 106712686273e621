namespace Actors.Api.Meetings;

/// <summary>Finding meetings, watching and ending them. The list has a scope of its own, because a meeting's guid lets people in.</summary>
internal sealed partial class MeetingService
{
    /// <param name="running">Only those in which somebody is.</param>
    /// <param name="upcoming">Only open ones from today on, the next first.</param>
    public async Task<ListPage<ListedMeeting>> ListAsync(
        Caller caller,
        ListQuery query,
        bool running,
        bool upcoming,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.MeetingsManage);
        await audit.AddAccessAsync(caller);
        var zone = organisation.Zone;
        await list.BackfillAsync(zone, cancellationToken);
        var names = (await servers.ReadAsync(cancellationToken)).All.Keys;
        var present = (await Task.WhenAll(names.Select(name => grains.GetBbbServerGrain(name).GetRunningAsync())))
            .SelectMany(server => server)
            .DistinctBy(conference => conference.Meeting)
            .ToDictionary(one => one.Meeting, one => one.Participants);
        var today = zone.InstantOf(zone.LocalOf(time.GetUtcNow()).Date);
        return (
            await list.ListAsync(query, running ? present.Keys : null, upcoming ? today : null, cancellationToken)
        ).Select(meeting => meeting with { Participants = present.GetValueOrDefault(meeting.Guid) });
    }

    /// <summary>A meeting by its number in the list.</summary>
    public async Task<MeetingInfo> FindAsync(Caller caller, long number, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.MeetingsManage);
        var listed = await list.FindAsync(number, cancellationToken)
            ?? throw new ProblemException(MeetingProblems.UnknownMeeting);
        return await GetAsync(listed.Slug, $"{listed.Guid}");
    }

    public async Task<long> NumberOfAsync(Caller caller, MeetingInfo meeting, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.MeetingsManage);
        return (await list.ListAsync(new(), [meeting.Id], from: null, cancellationToken)).Items[0].Number;
    }

    public async Task<MeetingAttendance> GetAttendanceAsync(
        Caller caller,
        string slug,
        string guid,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.MeetingsManage);
        var meeting = await GetAsync(slug, guid);
        await audit.AddAccessAsync(caller, subject: $"{meeting.Id}");
        var server = grains.GetBbbServerGrain(meeting.Server);
        return new(
            meeting.Server,
            (await server.GetStatusAsync()).Answers,
            await server.GetAttendeesAsync(meeting.Id),
            await list.ListMailsAsync(meeting.Id, cancellationToken)
        );
    }

    /// <summary>Disconnects everybody.</summary>
    /// <param name="close">Whether no link leads in afterwards; appointments that lie ahead are cancelled by mail.</param>
    public Task EndAsync(Caller caller, string slug, string guid, bool close) =>
        audit.DoAsync(caller, Scopes.MeetingsWrite, close ? "close" : "", async () =>
            await grains.GetMeetingGrain((await GetAsync(slug, guid)).Id).EndAsync(close) switch
            {
                MeetingStatus.Done => true,
                MeetingStatus.Unavailable => throw new ProblemException(
                    close ? MeetingProblems.ClosedOnly : MeetingProblems.Unavailable
                ),
                _ => throw new ProblemException(MeetingProblems.UnknownMeeting),
            }
        );
}

/// <summary>Who is in a meeting, and what became of its invitations.</summary>
/// <param name="ServerAnswers">If not, the attendees are those who were last seen.</param>
internal sealed record MeetingAttendance(
    string Server,
    bool ServerAnswers,
    IReadOnlyList<MeetingAttendee> Attendees,
    IReadOnlyList<InvitationMail> Invitations
);
