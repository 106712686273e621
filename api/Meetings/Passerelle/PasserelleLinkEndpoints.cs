namespace Actors.Api.Meetings;

/// <summary>The <c>/bbb</c> endpoints with which an organizer manages a meeting's personal links.</summary>
internal static class PasserelleLinkEndpoints
{
    public static void MapPasserelleLinks(this IEndpointRouteBuilder meetings)
    {
        var links = meetings.MapGroup("{guid}/links");
        links
            .MapPost("", AddAsync)
            .RequireScope(MeetingScopes.Write)
            .WithExample(MeetingExamples.AddLinkRequest, MeetingExamples.Link)
            .AllowSignedUrls()
            .WithName("bbbAddMeetingLink")
            .WithAuditAction(MeetingAudit.AddLink)
            .WithSummary(
                "Creates a personal link, and emails it if `invite` is true. "
                    + "Repeating the request with the same `id` returns the existing link."
            );
        links
            .MapGet("", ListAsync)
            .RequireScope(MeetingScopes.Read)
            .WithExample(response: MeetingExamples.Links)
            .AllowSignedUrls()
            .WithName("bbbListMeetingLinks")
            .WithAuditAction(MeetingAudit.ViewParticipants)
            .WithSummary("Lists a meeting's personal links, including recently revoked ones.");
        links
            .MapDelete("{id}", RevokeAsync)
            .RequireScope(MeetingScopes.Write)
            .WithExample(response: MeetingExamples.Link)
            .AllowSignedUrls()
            .WithName("bbbRevokeMeetingLink")
            .WithAuditAction(MeetingAudit.RevokeLink)
            .WithSummary("Revokes a personal link. If its holder was invited by email, emails them a cancellation.");
        links
            .MapPost("{id}/invitation", InviteAsync)
            .RequireScope(MeetingScopes.Write)
            .WithExample(response: MeetingExamples.Link)
            .AllowSignedUrls()
            .WithName("bbbInviteToMeeting")
            .WithAuditAction(MeetingAudit.SendInvitation)
            .WithSummary("Emails a link's invitation again, at most once per minute.");
    }

    private static async Task<IResult> AddAsync(
        HttpContext http,
        Caller caller,
        MeetingLinkService links,
        MeetingStaffService staff,
        string slug,
        string guid
    )
    {
        var body = await TemplateBodies.BindAsync<CreateLinkRequest>(http, CreateLinkRequest.MaxBytes);
        var (meeting, link) = await links.AddLinkAsync(caller, MeetingReference.Parse(slug, guid), body);
        var hosts =
            link.Content.Role is MeetingRole.Agent
                ? await staff.DescribeHostsAsync(meeting, http.RequestAborted)
                : HostSummary.None;
        var warnings = hosts.ListWarnings().ToList();
        var response = PasserelleLinkResponse.From(link, meeting, caller.BaseUrl);
        return BbbEnvelope.Success(response with { Warnings = warnings.Count > 0 ? warnings : null });
    }

    private static async Task<IResult> ListAsync(
        Caller caller,
        MeetingLinkService linkService,
        string slug,
        string guid
    )
    {
        var (meeting, links) = await linkService.ListLinksAsync(caller, MeetingReference.Parse(slug, guid));
        return BbbEnvelope.Success(links.Select(link => PasserelleLinkResponse.From(link, meeting, caller.BaseUrl)));
    }

    private static async Task<IResult> RevokeAsync(
        Caller caller,
        MeetingLinkService links,
        string slug,
        string guid,
        string id
    ) => ToResult(await links.RevokeLinkAsync(caller, MeetingReference.Parse(slug, guid), id), caller);

    private static async Task<IResult> InviteAsync(
        Caller caller,
        MeetingLinkService links,
        string slug,
        string guid,
        string id
    ) => ToResult(await links.InviteAsync(caller, MeetingReference.Parse(slug, guid), id), caller);

    private static IResult ToResult((MeetingInfo Meeting, LinkInfo Link) result, Caller caller) =>
        BbbEnvelope.Success(PasserelleLinkResponse.From(result.Link, result.Meeting, caller.BaseUrl));
}
