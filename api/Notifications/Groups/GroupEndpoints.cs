using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>Endpoints for managing the members of user groups.</summary>
internal static class GroupEndpoints
{
    private const string Example = """{"users":["ada","grace"]}""";

    /// <summary>The maximum and default page size (the <c>limit</c> parameter) when listing members.</summary>
    private const int MaxLimit = 1_000;

    public static void MapGroups(this IEndpointRouteBuilder app)
    {
        var members = app.MapGroup("/api/groups/{id}/members")
            .RequireScope(Scopes.PushSend)
            .WithMetadata(new RequestSizeLimitAttribute(PortalEndpoints.MaxBytes), new ReportBindingErrorsAsInvalid());
        members
            .MapPut("", (GroupMembers body, Caller caller, NotificationService notifications, HttpContext http) =>
                ToMemberCountBodyAsync(notifications.ReplaceGroupAsync(caller, Ids.FromRoute(http), body))
            )
            .Produces<MembersBody>()
            .WithExample(Example)
            .WithName("replaceGroup")
            .WithSummary("Replaces all members of the group.");
        members
            .MapPost("", (GroupMembers body, Caller caller, NotificationService notifications, HttpContext http) =>
                ToMemberCountBodyAsync(notifications.AddToGroupAsync(caller, Ids.FromRoute(http), body))
            )
            .Produces<MembersBody>()
            .WithExample(Example)
            .WithName("addToGroup")
            .WithSummary("Adds members to the group.");
        members
            .MapDelete("", RemoveAsync)
            .Produces<MembersBody>()
            .WithExample(Example)
            .WithName("removeFromGroup")
            .WithSummary("Removes members from the group. A request without a body removes all members.");
        members
            .MapGet("", ListAsync)
            .Produces<MembersBody>()
            .WithName("listGroup")
            .WithSummary("Lists the members of the group, ordered by user id.");
    }

    private static Task<MembersBody> RemoveAsync(
        GroupMembers? members,
        Caller caller,
        NotificationService notifications,
        HttpContext http
    )
    {
        if (members is not null)
        {
            return ToMemberCountBodyAsync(notifications.RemoveFromGroupAsync(caller, Ids.FromRoute(http), members));
        }

        // A request without a body removes all members. A body that is the JSON literal null also makes `members` null.
        // Reject such a body, so that it does not empty the group by accident.
        var hasBody = http.Request.ContentLength is not (null or 0) || http.Request.Headers.TransferEncoding.Count > 0;
        if (hasBody)
        {
            throw new ProblemException(Problem.Invalid, Translatable("The body must be a JSON object."));
        }

        return ToMemberCountBodyAsync(notifications.ReplaceGroupAsync(caller, Ids.FromRoute(http), new([])));
    }

    private static async Task<MembersBody> ToMemberCountBodyAsync(Task<int> change) => new(Users: null, await change);

    private static async Task<MembersBody> ListAsync(
        Caller caller,
        NotificationService notifications,
        HttpContext http,
        string? after = null,
        int limit = MaxLimit
    )
    {
        if (
            Ids.FromRoute(http) is not { } id
            || limit is < 1 or > MaxLimit
            || after is not null && !Ids.IsValidUserOrGroupId(after)
        )
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("limit must be 1 to 1000, and ids must be 1 to 128 characters.")
            );
        }

        var page = await notifications.ListGroupAsync(caller, id, after, limit);
        return new MembersBody(page.Users, page.Count);
    }
}
