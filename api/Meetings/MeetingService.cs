using System.Runtime.CompilerServices;

namespace Actors.Api.Meetings;

/// <summary>What those who organise do with meetings and their personal links.</summary>
internal sealed partial class MeetingService(
    IGrainFactory grains,
    MeetingSecrets secrets,
    BbbCheck check,
    BbbServers servers,
    MeetingList list,
    PublicOptions organisation,
    TimeProvider time,
    AuditTrail audit
)
{
    /// <summary>Makes a meeting, once for an idempotent id; the same content again is the same meeting.</summary>
    public Task<MeetingInfo> CreateAsync(Caller caller, MeetingContent content, CancellationToken cancellationToken) =>
        audit.DoAsync(
            caller,
            Scopes.MeetingsWrite,
            caller.IsAtConsole ? content.Name : content.IdempotentId,
            async () =>
            {
                if ((await servers.ReadAsync(cancellationToken)).ServersOf(content.Slug).Count == 0)
                {
                    throw new ProblemException(MeetingProblems.UnknownServer);
                }

                var guid = await secrets.GuidOfAsync(content.Slug, content.IdempotentId, cancellationToken);
                var outcome = await grains.GetMeetingGrain(guid).CreateAsync(new CreateMeeting(content, caller.Site));
                return outcome.Status switch
                {
                    MeetingStatus.Done => outcome.Meeting!,
                    MeetingStatus.NotUnique => throw new ProblemException(MeetingProblems.NotUnique),
                    MeetingStatus.Refused => throw new ProblemException(MeetingProblems.Of(outcome.Problem!)),
                    MeetingStatus.NoServer => throw new ProblemException(MeetingProblems.UnknownServer),
                    _ => throw new ProblemException(MeetingProblems.Unavailable, outcome.Problem?.Message),
                };
            }
        );

    /// <summary>A meeting, for whoever has its guid.</summary>
    public async Task<MeetingInfo> GetAsync(string slug, string guid) =>
        MeetingEndpoints.GuidOf(guid) is { } id
        && await grains.GetMeetingGrain(id).GetAsync() is { } meeting
        && meeting.Content.Slug == slug
            ? meeting
            : throw new ProblemException(MeetingProblems.UnknownMeeting);

    /// <summary>Makes a link for one person, once for an id; it goes there by mail when that is asked for.</summary>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> AddLinkAsync(
        Caller caller,
        string slug,
        string guid,
        LinkBody link
    ) => ChangeAsync(caller, slug, guid, link.Id, meeting =>
        {
            ProblemException.ThrowIfInvalid(link);
            return meeting.AddLinkAsync(new AddLink(link.ToContent(), link.Invite is true, caller.Site));
        });

    /// <summary>Revokes a link; whoever was invited by mail is told so.</summary>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> RevokeLinkAsync(
        Caller caller,
        string slug,
        string guid,
        string id
    ) => ChangeAsync(caller, slug, guid, id, meeting => meeting.RevokeLinkAsync(id));

    /// <summary>Sends a link's invitation once more; asked again within a minute it is the same mail.</summary>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> InviteAsync(Caller caller, string slug, string guid, string id) =>
        ChangeAsync(caller, slug, guid, id, meeting => meeting.InviteAsync(id, caller.Site));

    public async Task<(MeetingInfo Meeting, ImmutableArray<LinkInfo> Links)> ListLinksAsync(
        Caller caller,
        string slug,
        string guid
    )
    {
        caller.Needs(Scopes.MeetingsRead);
        var meeting = await GetAsync(slug, guid);
        await audit.AddAccessAsync(caller, subject: $"{meeting.Id}");
        return (
            meeting,
            await grains.GetMeetingGrain(meeting.Id).GetLinksAsync()
                ?? throw new ProblemException(MeetingProblems.UnknownMeeting)
        );
    }

    /// <summary>Tries the BigBlueButton servers.</summary>
    public Task<ImmutableArray<ServerCheck>> CheckServersAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.MeetingsRead);
        return check.RunAsync(cancellationToken);
    }

    private Task<(MeetingInfo Meeting, LinkInfo Link)> ChangeAsync(
        Caller caller,
        string slug,
        string guid,
        string link,
        Func<IMeetingGrain, Task<LinkOutcome>> change,
        [CallerMemberName] string action = ""
    ) =>
        audit.DoAsync(
            caller,
            Scopes.MeetingsWrite,
            link,
            async () =>
            {
                var meeting = await GetAsync(slug, guid);
                var outcome = await change(grains.GetMeetingGrain(meeting.Id));
                return outcome.Status switch
                {
                    LinkStatus.Done => (meeting, outcome.Link!),
                    LinkStatus.NotUnique => throw new ProblemException(MeetingProblems.LinkNotUnique),
                    LinkStatus.Closed => throw new ProblemException(MeetingProblems.Closed),
                    LinkStatus.Full => throw new ProblemException(MeetingProblems.TooManyLinks),
                    LinkStatus.NotInvitable => throw new ProblemException(MeetingProblems.NoEmail),
                    LinkStatus.UnknownLink => throw new ProblemException(MeetingProblems.UnknownLink),
                    _ => throw new ProblemException(MeetingProblems.UnknownMeeting),
                };
            },
            describe: null,
            action
        );
}
