using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>Endpoints for managing the members of user groups.</summary>
internal static class GroupEndpoints
{
    private const string Example = """{"users":["ada","grace"]}""";

    /// <summary>The maximum and default page size (the <c>limit</c> parameter) when listing members.</summary>
    private const int MaxPageSize = 1_000;

    public static void MapGroups(this IEndpointRouteBuilder app)
    {
        var members = app.MapGroup("/api/groups/{id}/members")
            .RequireScope(PushScopes.Send)
            .WithMetadata(new RequestSizeLimitAttribute(PortalEndpoints.MaxRequestBytes));
        members
            .MapPut(
                "",
                (GroupMembersRequest body, Caller caller, NotificationService notifications, HttpContext http) =>
                    ToMemberCountResponseAsync(notifications.ReplaceGroupAsync(caller, Ids.GetValidRouteId(http), body))
            )
            .Produces<GroupMembersResponse>()
            .WithExample(Example)
            .WithName("replaceGroup")
            .WithSummary("Replaces all members of the group.");
        members
            .MapPost(
                "",
                (GroupMembersRequest body, Caller caller, NotificationService notifications, HttpContext http) =>
                    ToMemberCountResponseAsync(notifications.AddToGroupAsync(caller, Ids.GetValidRouteId(http), body))
            )
            .Produces<GroupMembersResponse>()
            .WithExample(Example)
            .WithName("addToGroup")
            .WithSummary("Adds members to the group.");
        members
            .MapDelete("", RemoveAsync)
            .Produces<GroupMembersResponse>()
            .WithExample(Example)
            .WithName("removeFromGroup")
            .WithSummary("Removes members from the group. A request without a body removes all members.");
        members
            .MapGet("", ListAsync)
            .Produces<GroupMembersResponse>()
            .WithName("listGroup")
            .WithSummary("Lists the members of the group, ordered by user id.");
    }

    private static Task<GroupMembersResponse> RemoveAsync(
        GroupMembersRequest? members,
        Caller caller,
        NotificationService notifications,
        HttpContext http
    )
    {
        if (members is not null)
        {
            return ToMemberCountResponseAsync(
                notifications.RemoveFromGroupAsync(caller, Ids.GetValidRouteId(http), members)
            );
        }

        // A request without a body removes all members. A body that is the JSON literal null also makes `members` null.
        // Reject such a body, so that it does not empty the group by accident.
        var hasBody = http.Request.ContentLength is not (null or 0) || http.Request.Headers.TransferEncoding.Count > 0;
        if (hasBody)
        {
            throw new ProblemException(Problem.Invalid, Translatable("The body must be a JSON object."));
        }

        return ToMemberCountResponseAsync(notifications.ReplaceGroupAsync(caller, Ids.GetValidRouteId(http), new([])));
    }

    private static async Task<GroupMembersResponse> ToMemberCountResponseAsync(Task<int> change) =>
        new(Users: null, await change);

    private static async Task<GroupMembersResponse> ListAsync(
        Caller caller,
        NotificationService notifications,
        HttpContext http,
        string? after = null,
        int limit = MaxPageSize
    )
    {
        if (
            Ids.GetValidRouteId(http) is not { } id
            || limit is < 1 or > MaxPageSize
            || after is not null && !Ids.IsValidUserOrGroupId(after)
        )
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("limit must be 1 to 1000, and ids must be 1 to 128 characters.")
            );
        }

        var page = await notifications.ListGroupAsync(caller, id, after, limit);
        return new GroupMembersResponse(page.Users, page.Count);
    }
}
