using System.Runtime.CompilerServices;

namespace Actors.Api.Meetings;

/// <summary>Authorizes, audits and runs the operations on meetings and their personal links.</summary>
internal sealed partial class MeetingService(
    IGrainFactory grains,
    MeetingSecrets secrets,
    BbbServerChecker check,
    BbbServerProvider servers,
    MeetingList list,
    PublicOptions organisation,
    OrganisationProvider organisations,
    TimeProvider time,
    AuditTrail audit
)
{
    /// <summary>Creates a meeting, or returns the existing one with the same idempotency key and content.</summary>
    public Task<MeetingInfo> CreateAsync(
        Caller caller,
        MeetingDefinition content,
        CancellationToken cancellationToken
    ) => audit.DoAsync(caller, MeetingScopes.Write, caller.IsConsole ? content.Name : content.IdempotentId, async () =>
        {
            var serverSet = await servers.ReadAsync(cancellationToken);
            if (serverSet.GetServerNames(content.Slug).Count == 0)
            {
                throw new ProblemException(MeetingProblems.UnknownServer);
            }

            var guid = await secrets.DeriveGuidAsync(content.Slug, content.IdempotentId, cancellationToken);
            var outcome = await grains.GetMeetingGrain(guid).CreateAsync(new CreateMeeting(content, caller.BaseUrl));
            return outcome.Status switch
            {
                MeetingStatus.Done => outcome.Meeting!,
                MeetingStatus.NotUnique => throw new ProblemException(MeetingProblems.IdempotentIdInUse),
                MeetingStatus.Refused => throw new ProblemException(MeetingProblems.From(outcome.Problem!)),
                MeetingStatus.NoServer => throw new ProblemException(MeetingProblems.UnknownServer),
                _ => throw new ProblemException(
                    MeetingProblems.BbbUnavailable,
                    MeetingProblems.DescribeOutage(outcome.Problem)
                ),
            };
        });

    /// <summary>Returns a meeting. No scope is required, because knowing the GUID grants access.</summary>
    public async Task<MeetingInfo> GetAsync(string slug, string guid)
    {
        var meeting = MeetingEndpoints.ParseGuid(guid) is { } id ? await grains.GetMeetingGrain(id).GetAsync() : null;
        if (meeting is null || meeting.Content.Slug != slug)
        {
            throw new ProblemException(MeetingProblems.UnknownMeeting);
        }

        return meeting;
    }

    /// <summary>
    /// Creates a personal link, and emails an invitation if requested. Repeating the request with the same link ID
    /// returns the existing link.
    /// </summary>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> AddLinkAsync(
        Caller caller,
        string slug,
        string guid,
        CreateLinkRequest link
    ) => ChangeAsync(caller, slug, guid, link.Id, meeting =>
        {
            ProblemException.ThrowIfInvalid(link);
            var defaultLanguage = organisations.Current.DefaultLanguage;
            var content = link.ToDefinition(Languages.Choose([defaultLanguage.Code], InvitationTexts.LanguageArea));
            return meeting.AddLinkAsync(new AddLink(content, link.Invite is true, caller.BaseUrl));
        });

    /// <summary>Revokes a personal link. If its holder was invited by email, emails them a cancellation.</summary>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> RevokeLinkAsync(
        Caller caller,
        string slug,
        string guid,
        string id
    ) => ChangeAsync(caller, slug, guid, id, meeting => meeting.RevokeLinkAsync(id));

    /// <summary>Emails a link's invitation again, at most once per minute.</summary>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> InviteAsync(Caller caller, string slug, string guid, string id) =>
        ChangeAsync(caller, slug, guid, id, meeting => meeting.SendInvitationAsync(id, caller.BaseUrl));

    public async Task<(MeetingInfo Meeting, ImmutableArray<LinkInfo> Links)> ListLinksAsync(
        Caller caller,
        string slug,
        string guid
    )
    {
        caller.EnsureScope(MeetingScopes.Read);
        var meeting = await GetAsync(slug, guid);
        await audit.AddAccessAsync(caller, subject: $"{meeting.Id}");
        var links = await grains.GetMeetingGrain(meeting.Id).GetLinksAsync()
            ?? throw new ProblemException(MeetingProblems.UnknownMeeting);
        return (meeting, links);
    }

    /// <summary>Tests the connectivity, secret and clock of every BigBlueButton server.</summary>
    public async Task<ImmutableArray<BbbServerCheckResult>> CheckServersAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(MeetingScopes.Read);
        var serverSet = await servers.ReadAsync(cancellationToken);
        return await check.RunAsync(serverSet, cancellationToken);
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
            MeetingScopes.Write,
            link,
            async () =>
            {
                var meeting = await GetAsync(slug, guid);
                var outcome = await change(grains.GetMeetingGrain(meeting.Id));
                return outcome.Status switch
                {
                    LinkStatus.Done => (meeting, outcome.Link!),
                    LinkStatus.NotUnique => throw new ProblemException(MeetingProblems.LinkIdInUse),
                    LinkStatus.Closed => throw new ProblemException(MeetingProblems.MeetingClosed),
                    LinkStatus.Full => throw new ProblemException(MeetingProblems.TooManyLinks),
                    LinkStatus.NotInvitable => throw new ProblemException(MeetingProblems.LinkHasNoEmail),
                    LinkStatus.UnknownLink => throw new ProblemException(MeetingProblems.UnknownLink),
                    _ => throw new ProblemException(MeetingProblems.UnknownMeeting),
                };
            },
            describe: null,
            action
        );
}
