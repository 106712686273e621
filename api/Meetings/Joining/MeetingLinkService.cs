namespace Actors.Api.Meetings;

/// <summary>Authorizes, audits and runs the operations on a meeting's personal links.</summary>
internal sealed class MeetingLinkService(
    IGrainFactory grains,
    OrganisationProvider organisations,
    StaffAccountStore accounts,
    AccessExpiryService accessExpiry,
    StaffActions actions,
    MeetingService meetings
)
{
    /// <summary>
    /// Creates a personal link, and emails an invitation if requested. Repeating the request with the same link ID
    /// returns the existing link.
    /// </summary>
    /// <param name="isOwn">Whether it is the caller's host link, which ends with their staff account.</param>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> AddLinkAsync(
        Caller caller,
        MeetingReference reference,
        CreateLinkRequest link,
        bool isOwn = false
    ) => ChangeAsync(caller, MeetingAudit.AddLink, reference, link.Id, async meeting =>
        {
            ProblemException.ThrowIfInvalid(link);
            var defaultLanguage = organisations.Current.DefaultLanguage;
            var content = link.ToDefinition(defaultLanguage);
            var reachesPerson = content.Email is not null || content.User is not null;
            if (reachesPerson && SampleIds.IsSample((await meeting.GetAsync())?.Content.Slug))
            {
                throw ProblemException.ForField(
                    content.Email is null ? "user" : "email",
                    Translatable("A simulated meeting sends no invitations. Leave out the email address and the user.")
                );
            }

            return await meeting.AddLinkAsync(
                new AddLink(content, link.Invite is true, caller.BaseUrl, isOwn ? caller.Id : null)
            );
        });

    /// <summary>Revokes a personal link. By default, a holder who was invited gets a cancellation.</summary>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> RevokeLinkAsync(
        Caller caller,
        MeetingReference reference,
        string id,
        bool notifies = true
    ) => ChangeAsync(caller, MeetingAudit.RevokeLink, reference, id, meeting => meeting.RevokeLinkAsync(id, notifies));

    /// <summary>Emails a link's invitation again, at most once per minute.</summary>
    public Task<(MeetingInfo Meeting, LinkInfo Link)> InviteAsync(
        Caller caller,
        MeetingReference reference,
        string id
    ) => ChangeAsync(caller, MeetingAudit.SendInvitation, reference, id, async meeting =>
        {
            // The address can come from a forged Host header, and later emails about the link would keep it.
            var origin = await accessExpiry.GetOriginAsync(caller, MeetingScopes.Write, CancellationToken.None);
            return await meeting.SendInvitationAsync(id, origin.NotAfter is null ? caller.BaseUrl : null);
        });

    /// <summary>Disables the shared link for users, who then need a personal link.</summary>
    public Task RequireInvitationAsync(Caller caller, MeetingReference reference) =>
        actions.RunAsync(caller, MeetingAudit.RequireInvitation, MeetingScopes.Write, "", () =>
            SetInvitationOnlyAsync(reference, isInvitationOnly: true)
        );

    public Task EnableSharedLinkAsync(Caller caller, MeetingReference reference) =>
        actions.RunAsync(caller, MeetingAudit.EnableSharedLink, MeetingScopes.Write, "", () =>
            SetInvitationOnlyAsync(reference, isInvitationOnly: false)
        );

    public async Task<(MeetingInfo Meeting, ImmutableArray<LinkInfo> Links)> ListLinksAsync(
        Caller caller,
        MeetingReference reference
    )
    {
        var access = actions.Authorize(caller, MeetingScopes.Read);
        var meeting = await meetings.GetAsync(reference);
        await access.RecordReadAsync(MeetingAudit.ViewParticipants, subject: $"{meeting.Id}");
        var links = await grains.GetMeetingGrain(meeting.Id).GetLinksAsync()
            ?? throw new ProblemException(MeetingProblems.UnknownMeeting);
        return (meeting, links);
    }

    /// <summary>Returns the URL of an unrestricted host link for the caller's email address, or null.</summary>
    public async Task<string?> FindOwnHostUrlAsync(
        Caller caller,
        MeetingReference reference,
        CancellationToken cancellationToken
    )
    {
        if (
            !caller.HasScope(MeetingScopes.Read)
            || await accounts.FindAsync(caller.Id, cancellationToken) is not { } account
        )
        {
            return null;
        }

        var (meeting, links) = await ListLinksAsync(caller, reference);
        var own = links.FirstOrDefault(link =>
            link
                is {
                    Revoked: null,
                    Content: { Role: MeetingRole.Agent, IsSingle: false, NotBefore: null, NotAfter: null }
                }
            && account.Email.Equals(link.Content.Email, StringComparison.OrdinalIgnoreCase)
        );
        return own is null ? null : meeting.GetLinkUrl(caller.BaseUrl, own);
    }

    /// <summary>Searches, sorts and pages a meeting's links.</summary>
    public static ListPage<LinkInfo> GetPage(IEnumerable<LinkInfo> links, ListQuery query) =>
        links.Page(
            query,
            link => $"{link.Content.Name} {link.Content.Email}",
            ("name", link => link.Content.Name),
            ("firstUsed", link => link.FirstUsed)
        );

    private async Task<MeetingInfo> SetInvitationOnlyAsync(MeetingReference reference, bool isInvitationOnly)
    {
        var meeting = await meetings.GetAsync(reference);
        return await grains.GetMeetingGrain(meeting.Id).SetInvitationOnlyAsync(isInvitationOnly)
            ? meeting with
            {
                IsInvitationOnly = isInvitationOnly,
            }
            : throw new ProblemException(MeetingProblems.UnknownMeeting);
    }

    private Task<(MeetingInfo Meeting, LinkInfo Link)> ChangeAsync(
        Caller caller,
        AuditAction action,
        MeetingReference reference,
        string link,
        Func<IMeetingGrain, Task<LinkOutcome>> change
    ) => actions.RunAsync(caller, action, MeetingScopes.Write, MeetingAuditSubjects.Link(link ?? ""), async () =>
        {
            var meeting = await meetings.GetAsync(reference);
            var outcome = await change(grains.GetMeetingGrain(meeting.Id));
            return outcome.Status is LinkStatus.Done
                ? (meeting, outcome.Link!)
                : throw new ProblemException(MeetingProblems.From(outcome.Status));
        });
}
