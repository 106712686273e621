using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>Groups of users.</summary>
internal static class GroupEndpoints
{
    private const string Example = """{"users":["ada","grace"]}""";
    private const int MaxLimit = 1_000;

    public static void MapGroups(this IEndpointRouteBuilder app)
    {
        var members = app.MapGroup("/api/groups/{id}/members")
            .RequireScope(Scopes.PushSend)
            .WithMetadata(new RequestSizeLimitAttribute(PortalEndpoints.MaxBytes), new WrongBodyIsInvalid());
        members
            .MapPut("", (GroupMembers body, Caller caller, NotificationService notifications, HttpContext http) =>
                CountAsync(notifications.ReplaceGroupAsync(caller, Ids.FromRoute(http), body))
            )
            .Produces<MembersBody>()
            .WithExample(Example)
            .WithName("replaceGroup")
            .WithSummary("Makes these the members of the group.");
        members
            .MapPost("", (GroupMembers body, Caller caller, NotificationService notifications, HttpContext http) =>
                CountAsync(notifications.AddToGroupAsync(caller, Ids.FromRoute(http), body))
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
            .WithSummary("Removes members from the group; without a body, all of them.");
        members
            .MapGet("", ListAsync)
            .Produces<MembersBody>()
            .WithName("listGroup")
            .WithSummary("The members of the group in the order of their ids.");
    }

    private static Task<MembersBody> RemoveAsync(
        GroupMembers? members,
        Caller caller,
        NotificationService notifications,
        HttpContext http
    )
    {
        // a body that is null asks for nothing, and least of all for an empty group
        var isWhole =
            members is null
            && http.Request.ContentLength is null or 0
            && http.Request.Headers.TransferEncoding.Count == 0;
        return members is null && !isWhole
            ? throw new ProblemException(Problem.Invalid, "The body is no object.")
            : CountAsync(
                members is null
                    ? notifications.ReplaceGroupAsync(caller, Ids.FromRoute(http), new([]))
                    : notifications.RemoveFromGroupAsync(caller, Ids.FromRoute(http), members)
            );
    }

    private static async Task<MembersBody> CountAsync(Task<int> change) => new(Users: null, await change);

    private static async Task<MembersBody> ListAsync(
        Caller caller,
        NotificationService notifications,
        HttpContext http,
        string? after = null,
        int limit = MaxLimit
    )
    {
        if (Ids.FromRoute(http) is not { } id || limit is < 1 or > MaxLimit || after is not null && !Ids.IsUser(after))
        {
            throw new ProblemException(Problem.Invalid, "limit must be 1 to 1000, ids have 1 to 128 characters.");
        }

        var page = await notifications.ListGroupAsync(caller, id, after, limit);
        return new MembersBody(page.Users, page.Count);
    }
}

/// <summary>Users to add to a group, or to take out of it.</summary>
/// <param name="Users">Their ids, at most 100,000.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record GroupMembers([property: MaxLength(100_000)] IReadOnlyList<string> Users) : IValidatableObject
{
    internal ImmutableArray<string> Members => [.. Users.Distinct(StringComparer.Ordinal)];

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        Users.All(Ids.IsUser) ? [] : [new ValidationResult("Ids have 1 to 128 characters.", [nameof(Users)])];
}

/// <summary>Members of a group.</summary>
/// <param name="Users">Their ids; the next part comes after the last of them.</param>
/// <param name="Count">How many members there are in all.</param>
internal sealed record MembersBody(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Users,
    int Count
);
