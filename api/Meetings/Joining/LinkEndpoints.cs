using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Meetings;

/// <summary>The endpoints with which an organizer manages a meeting's personal links.</summary>
internal static class LinkEndpoints
{
    public static void MapLinks(this IEndpointRouteBuilder meeting)
    {
        meeting
            .MapGet("links", ListAsync)
            .RequireScope(MeetingScopes.Read)
            .WithName("listMeetingLinks")
            .WithAuditAction(MeetingAudit.ViewParticipants)
            .WithSummary(
                "Lists a meeting's personal links, including recently revoked ones. The search matches `name`"
                    + " and `email`. Sort by `name` or `firstUsed`."
            );
        meeting
            .MapPost("links", AddAsync)
            .RequireScope(MeetingScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(CreateLinkRequest.MaxBytes))
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("addMeetingLink")
            .WithAuditAction(MeetingAudit.AddLink)
            .WithSummary(
                "Creates a personal link, and emails it if `invite` is true. Repeating the request with the "
                    + "same `id` returns the existing link."
            );
        meeting
            .MapGet("links/{linkId}", GetAsync)
            .RequireScope(MeetingScopes.Read)
            .WithName("getMeetingLink")
            .WithAuditAction(MeetingAudit.ViewParticipants)
            .WithSummary("Returns a personal link. If its ID was reused after a revocation, returns the latest.");
        meeting
            .MapDelete("links/{linkId}", RevokeAsync)
            .RequireScope(MeetingScopes.Write)
            .WithName("revokeMeetingLink")
            .WithAuditAction(MeetingAudit.RevokeLink)
            .WithSummary("Revokes a personal link. Its holder gets a cancellation, unless `notify` is false.");
        meeting
            .MapPost("links/{linkId}/invitation", InviteAsync)
            .RequireScope(MeetingScopes.Write)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("inviteToMeeting")
            .WithAuditAction(MeetingAudit.SendInvitation)
            .WithSummary("Emails a link's invitation again, at most once per minute. A spent link gets a new URL.");
        meeting
            .MapPut("invitation-only", RequireInvitationAsync)
            .RequireScope(MeetingScopes.Write)
            .WithName("requireMeetingInvitation")
            .WithAuditAction(MeetingAudit.RequireInvitation)
            .WithSummary("Disables the shared link for users, who then need a personal link.");
        meeting
            .MapDelete("invitation-only", EnableSharedLinkAsync)
            .RequireScope(MeetingScopes.Write)
            .WithName("enableMeetingSharedLink")
            .WithAuditAction(MeetingAudit.EnableSharedLink)
            .WithSummary("Enables the shared link for users again.");
    }

    private static async Task<ListPage<MeetingLinkResponse>> ListAsync(
        Caller caller,
        MeetingLinkService service,
        Guid id,
        [AsParameters] ListQuery query
    )
    {
        var (meeting, links) = await service.ListLinksAsync(caller, new(id));
        return MeetingLinkService
            .GetPage(links, query)
            .Select(link => MeetingLinkResponse.From(meeting, link, caller.BaseUrl));
    }

    private static async Task<Created<MeetingLinkResponse>> AddAsync(
        Caller caller,
        MeetingLinkService service,
        MeetingStaffService staff,
        Guid id,
        CreateLinkRequest body,
        CancellationToken cancellationToken
    )
    {
        var (meeting, link) = await service.AddLinkAsync(caller, new(id), body);
        var hosts =
            link.Content.Role is MeetingRole.Agent ? await staff.DescribeHostsAsync(meeting, cancellationToken) : null;
        return TypedResults.Created(
            $"/api/meetings/{id}/links/{Uri.EscapeDataString(link.Content.Id)}",
            MeetingLinkResponse.From(meeting, link, caller.BaseUrl) with
            {
                Clashes = hosts?.Clashes,
            }
        );
    }

    private static async Task<MeetingLinkResponse> GetAsync(
        Caller caller,
        MeetingLinkService service,
        Guid id,
        string linkId
    )
    {
        var (meeting, links) = await service.ListLinksAsync(caller, new(id));
        var latest = links.LastOrDefault(link => link.Content.Id == DecodeSlashes(linkId))
            ?? throw new ProblemException(MeetingProblems.UnknownLink);
        return MeetingLinkResponse.From(meeting, latest, caller.BaseUrl);
    }

    private static async Task<NoContent> RevokeAsync(
        Caller caller,
        MeetingLinkService service,
        Guid id,
        string linkId,
        bool? notify
    )
    {
        await service.RevokeLinkAsync(caller, new(id), DecodeSlashes(linkId), notify ?? true);
        return TypedResults.NoContent();
    }

    private static async Task<MeetingLinkResponse> InviteAsync(
        Caller caller,
        MeetingLinkService service,
        Guid id,
        string linkId
    )
    {
        var (meeting, link) = await service.InviteAsync(caller, new(id), DecodeSlashes(linkId));
        return MeetingLinkResponse.From(meeting, link, caller.BaseUrl);
    }

    private static async Task<NoContent> EnableSharedLinkAsync(Caller caller, MeetingLinkService service, Guid id)
    {
        await service.EnableSharedLinkAsync(caller, new(id));
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> RequireInvitationAsync(Caller caller, MeetingLinkService service, Guid id)
    {
        await service.RequireInvitationAsync(caller, new(id));
        return TypedResults.NoContent();
    }

    /// <summary>A link's ID can contain a slash, which ASP.NET Core leaves encoded in route values.</summary>
    private static string DecodeSlashes(string linkId) =>
        linkId.Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);
}
