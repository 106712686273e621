using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Meetings;

/// <summary>The list of meetings, and the BigBlueButton servers.</summary>
internal static class MeetingStaffEndpoints
{
    public static void MapMeetingStaff(this IEndpointRouteBuilder app)
    {
        var routes = app.MapGroup("/api").ProducesProblem(StatusCodes.Status400BadRequest);
        routes
            .MapGet("meetings", ListAsync)
            .RequireScope(Scopes.MeetingsManage)
            .WithName("listMeetings")
            .WithSummary(
                "All meetings, the newest first; searches name and idempotent_id, sorts by name, start or created."
            );
        routes
            .MapGet(
                "meetings/servers/status",
                (Caller caller, BbbServerService servers, [AsParameters] ListQuery query, CancellationToken stop) =>
                    servers.ListAsync(caller, query, stop)
            )
            .RequireScope(Scopes.MeetingsManage)
            .WithName("listMeetingServers")
            .WithSummary("The BigBlueButton servers as they were last seen.");

        var server = routes.MapGroup("meetings/servers/{name}").ProducesProblem(StatusCodes.Status404NotFound);
        server
            .MapPost("test", (Caller caller, BbbServerService servers, string name, CancellationToken stop) =>
                servers.TestAsync(caller, name, stop)
            )
            .RequireScope(Scopes.MeetingsManage)
            .WithName("testMeetingServer")
            .WithSummary("Tries one server: address, secret, clock; and says what to do.");

        var changes = server.MapGroup("").RequireScope(Scopes.Admin).ProducesProblem(StatusCodes.Status409Conflict);
        changes
            .MapPut(
                "",
                (Caller caller, BbbServerService servers, string name, BbbServerBody body, CancellationToken stop) =>
                    NoContentAsync(servers.AddAsync(caller, name, body, stop))
            )
            .WithName("addMeetingServer")
            .WithSummary("Adds a server; the same values again are the same server.");
        changes
            .MapPatch(
                "",
                (Caller caller, BbbServerService servers, string name, BbbServerBody body, CancellationToken stop) =>
                    NoContentAsync(servers.ChangeAsync(caller, name, body, stop))
            )
            .WithName("changeMeetingServer")
            .WithSummary("Changes a server that was added; the weight 0 drains it.");
        changes
            .MapDelete("", (Caller caller, BbbServerService servers, string name, CancellationToken stop) =>
                NoContentAsync(servers.RemoveAsync(caller, name, stop))
            )
            .WithName("removeMeetingServer")
            .WithSummary("Removes a server that was added, unless conferences run on it.");
    }

    private static Task<ListPage<ListedMeeting>> ListAsync(
        Caller caller,
        MeetingService meetings,
        [AsParameters] ListQuery query,
        bool? running,
        bool? upcoming,
        HttpContext http
    )
    {
        return meetings.ListAsync(caller, query, running ?? false, upcoming ?? false, http.RequestAborted);
    }

    private static async Task<NoContent> NoContentAsync(Task change)
    {
        await change;
        return TypedResults.NoContent();
    }
}
