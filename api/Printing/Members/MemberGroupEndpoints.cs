namespace Actors.Api.Printing;

/// <summary>The routes that manage the groups of members.</summary>
internal static class MemberGroupEndpoints
{
    public static void MapMemberGroups(this IEndpointRouteBuilder api)
    {
        api.MapGet("/groups", ListAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("listMemberGroups")
            .WithSummary("Lists the groups of members with their limits, by name.");
        api.MapPost("/groups", AddAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("addMemberGroup")
            .WithAuditAction(PrintAudit.AddGroup)
            .WithSummary("Adds a group. Fails if another one has the name.")
            .Produces<MemberGroup>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status409Conflict);
        api.MapGet("/groups/{groupId}", GetAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("getMemberGroup")
            .WithSummary("Returns a group with its limits.");
        api.MapPut("/groups/{groupId}", UpdateAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("updateMemberGroup")
            .WithAuditAction(PrintAudit.UpdateGroup)
            .WithSummary("Replaces a group's name and limits. Fails if another group has the name.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
        api.MapDelete("/groups/{groupId}", RemoveAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("removeMemberGroup")
            .WithAuditAction(PrintAudit.RemoveGroup)
            .WithSummary("Removes a group. Its members stay, without a group, and the reports keep its name.")
            .Produces(StatusCodes.Status204NoContent);
    }

    private static async Task<ListPage<MemberGroup>> ListAsync(
        [AsParameters] PageQuery query,
        Caller caller,
        MemberGroupService groups,
        CancellationToken cancellationToken
    ) => (await groups.ListGroupsAsync(caller, cancellationToken)).Page(query);

    private static Task<MemberGroup> GetAsync(
        long groupId,
        Caller caller,
        MemberGroupService groups,
        CancellationToken cancellationToken
    ) => groups.GetGroupAsync(caller, groupId, cancellationToken);

    private static async Task<IResult> AddAsync(
        MemberGroupRequest body,
        Caller caller,
        MemberGroupService groups,
        CancellationToken cancellationToken
    )
    {
        var group = await groups.AddGroupAsync(caller, body, cancellationToken);
        return Results.Created($"/api/print/groups/{group.Id}", group);
    }

    private static async Task<IResult> UpdateAsync(
        long groupId,
        MemberGroupRequest body,
        Caller caller,
        MemberGroupService groups,
        CancellationToken cancellationToken
    )
    {
        await groups.UpdateGroupAsync(caller, groupId, body, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RemoveAsync(
        long groupId,
        Caller caller,
        MemberGroupService groups,
        CancellationToken cancellationToken
    )
    {
        await groups.RemoveGroupAsync(caller, groupId, cancellationToken);
        return Results.NoContent();
    }
}
