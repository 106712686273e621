using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Meetings;

/// <summary>The staff endpoints for listing meetings and managing BigBlueButton servers.</summary>
internal static class MeetingStaffEndpoints
{
    public static void MapMeetingStaff(this IEndpointRouteBuilder app)
    {
        var routes = app.MapGroup("/api").ProducesProblem(StatusCodes.Status400BadRequest);
        routes
            .MapGet("meetings", ListAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("listMeetings")
            .WithSummary(
                "Lists meetings, newest first. The search matches `name` and `idempotent_id`. "
                    + "Sort by `name`, `start` or `created`."
            );
        routes
            .MapGet(
                "meetings/servers/status",
                (
                    Caller caller,
                    BbbServerService servers,
                    [AsParameters] ListQuery query,
                    CancellationToken cancellationToken
                ) => servers.ListAsync(caller, query, cancellationToken)
            )
            .RequireScope(MeetingScopes.Manage)
            .WithName("listMeetingServers")
            .WithSummary("Lists the BigBlueButton servers with their last known status.");

        var server = routes.MapGroup("meetings/servers/{name}").ProducesProblem(StatusCodes.Status404NotFound);
        server
            .MapPost(
                "test",
                (Caller caller, BbbServerService servers, string name, CancellationToken cancellationToken) =>
                    servers.TestAsync(caller, name, cancellationToken)
            )
            .RequireScope(MeetingScopes.Manage)
            .WithName("testMeetingServer")
            .WithSummary("Tests the URL, secret and clock of one BigBlueButton server, and suggests a fix.");

        var changes = server.MapGroup("").RequireScope(Scopes.Admin).ProducesProblem(StatusCodes.Status409Conflict);
        changes
            .MapPut(
                "",
                (
                    Caller caller,
                    BbbServerService servers,
                    string name,
                    BbbServerRequest body,
                    CancellationToken cancellationToken
                ) => NoContentAsync(servers.AddAsync(caller, name, body, cancellationToken))
            )
            .WithName("addMeetingServer")
            .WithSummary("Adds a BigBlueButton server. Repeating the request with the same values has no effect.");
        changes
            .MapPatch(
                "",
                (
                    Caller caller,
                    BbbServerService servers,
                    string name,
                    BbbServerRequest body,
                    CancellationToken cancellationToken
                ) => NoContentAsync(servers.ChangeAsync(caller, name, body, cancellationToken))
            )
            .WithName("changeMeetingServer")
            .WithSummary(
                "Updates a BigBlueButton server, unless it is defined in the settings. Set `weight` to 0 to stop "
                    + "new conferences from being created on it."
            );
        changes
            .MapDelete(
                "",
                (Caller caller, BbbServerService servers, string name, CancellationToken cancellationToken) =>
                    NoContentAsync(servers.RemoveAsync(caller, name, cancellationToken))
            )
            .WithName("removeMeetingServer")
            .WithSummary(
                "Removes a BigBlueButton server. Fails if the server is defined in the settings or has running "
                    + "conferences."
            );
    }

    private static Task<ListPage<ListedMeeting>> ListAsync(
        Caller caller,
        MeetingStaffService staff,
        [AsParameters] ListQuery query,
        bool? running,
        bool? upcoming,
        HttpContext http
    )
    {
        return staff.ListAsync(caller, query, running ?? false, upcoming ?? false, http.RequestAborted);
    }

    private static async Task<NoContent> NoContentAsync(Task change)
    {
        await change;
        return TypedResults.NoContent();
    }
}
