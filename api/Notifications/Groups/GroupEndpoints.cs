using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>Endpoints for listing user groups and managing their members.</summary>
internal static class GroupEndpoints
{
    private const string Example = """{"users":["ada","grace"]}""";

    public static void MapGroups(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/groups", ListAsync)
            .RequireScope(PushScopes.Manage)
            .WithName("listGroups")
            .WithSummary("Lists the groups and their member counts.");
        var members = app.MapGroup("/api/groups/{id}/members");
        members
            .MapGet("", ListMembersAsync)
            .RequireEitherScope(PushScopes.Send, PushScopes.Manage)
            .WithName("listGroupMembers")
            .WithAuditAction(PushAudit.ViewRecipients)
            .WithSummary("Lists the members of the group. Sort by `user` (the default) or `added`.");
        var changes = members
            .MapGroup("")
            .RequireScope(PushScopes.Send)
            .WithMetadata(new RequestSizeLimitAttribute(PortalEndpoints.MaxRequestBytes));
        changes
            .MapPut(
                "",
                (string id, GroupMembersRequest body, Caller caller, NotificationService service, HttpContext http) =>
                    service.ReplaceGroupAsync(caller, Ids.DecodeRouteId(http, id), body)
            )
            .WithExample(Example)
            .WithName("replaceGroup")
            .WithAuditAction(PushAudit.ChangeGroup)
            .WithSummary("Replaces all members of the group.");
        changes
            .MapPost(
                "",
                (string id, GroupMembersRequest body, Caller caller, NotificationService service, HttpContext http) =>
                    service.AddToGroupAsync(caller, Ids.DecodeRouteId(http, id), body)
            )
            .WithExample(Example)
            .WithName("addToGroup")
            .WithAuditAction(PushAudit.ChangeGroup)
            .WithSummary("Adds members to the group.");
        changes
            .MapPost(
                "remove",
                (string id, GroupMembersRequest body, Caller caller, NotificationService service, HttpContext http) =>
                    service.RemoveFromGroupAsync(caller, Ids.DecodeRouteId(http, id), body)
            )
            .WithExample(Example)
            .WithName("removeFromGroup")
            .WithAuditAction(PushAudit.ChangeGroup)
            .WithSummary("Removes the given members from the group.");
        changes
            .MapDelete("", ClearAsync)
            .WithName("clearGroup")
            .WithAuditAction(PushAudit.ChangeGroup)
            .WithSummary("Removes all members of the group.");
    }

    private static Task<ListPage<ListedGroup>> ListAsync(
        Caller caller,
        PushHistoryService history,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    ) => history.ListGroupsAsync(caller, query, cancellationToken);

    private static Task<ListPage<GroupMembership>> ListMembersAsync(
        string id,
        Caller caller,
        NotificationService service,
        [AsParameters] ListQuery query,
        HttpContext http
    ) => service.ListGroupAsync(caller, Ids.DecodeRouteId(http, id), query, http.RequestAborted);

    private static async Task<NoContent> ClearAsync(
        string id,
        Caller caller,
        NotificationService service,
        HttpContext http
    )
    {
        // A client that sends a body means to remove only some members. Ignoring it would empty the group.
        if (http.Features.GetRequiredFeature<IHttpRequestBodyDetectionFeature>().CanHaveBody)
        {
            throw ProblemException.ForField(
                ProblemException.WholeBody,
                Translatable(
                    "This request takes no body. To remove only some members, use POST {path}.",
                    "/api/groups/{id}/members/remove"
                )
            );
        }

        await service.ReplaceGroupAsync(caller, Ids.DecodeRouteId(http, id), new([]));
        return TypedResults.NoContent();
    }
}
