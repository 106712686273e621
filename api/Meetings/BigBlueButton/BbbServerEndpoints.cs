using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Meetings;

/// <summary>The endpoints for managing BigBlueButton servers.</summary>
internal static class BbbServerEndpoints
{
    public static void MapBbbServers(this IEndpointRouteBuilder app)
    {
        var routes = app.MapGroup("/api/meetings");
        routes
            .MapGet("servers", ListAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("listMeetingServers")
            .WithSummary("Lists the BigBlueButton servers with their last known status.");
        routes
            .MapPost("servers", AddAsync)
            .RequireScope(Scopes.Admin)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("addMeetingServer")
            .WithAuditAction(MeetingAudit.AddServer)
            .WithSummary("Adds a BigBlueButton server. Repeating the request with the same values has no effect.");
        routes
            .MapGet("servers/{name}", GetAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("getMeetingServer")
            .WithSummary("Returns a BigBlueButton server with its last known status.");
        routes
            .MapPatch("servers/{name}", ChangeAsync)
            .RequireScope(Scopes.Admin)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("changeMeetingServer")
            .WithAuditAction(MeetingAudit.ChangeServer)
            .WithSummary(
                "Updates a BigBlueButton server, unless it is defined in the settings. Set `weight` to 0 to "
                    + "stop new conferences from being created on it."
            );
        routes
            .MapDelete("servers/{name}", RemoveAsync)
            .RequireScope(Scopes.Admin)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("removeMeetingServer")
            .WithAuditAction(MeetingAudit.RemoveServer)
            .WithSummary(
                "Removes a BigBlueButton server. Fails if the server is defined in the settings or has "
                    + "running conferences."
            );
        routes
            .MapPost("servers/{name}/test", TestAsync)
            .AsLongRunning()
            .RequireScope(MeetingScopes.Manage)
            .WithName("testMeetingServer")
            .WithAuditAction(MeetingAudit.TestServer)
            .WithSummary("Tests the URL, secret and clock of a BigBlueButton server, and suggests a fix.");
        routes
            .MapGet("removed-servers", ListRemovedAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("listRemovedMeetingServers")
            .WithSummary("Lists the removed servers that may still have recordings of erased or expired meetings.");
        routes
            .MapDelete("removed-servers/{name}", ForgetRemovedAsync)
            .RequireScope(Scopes.Admin)
            .WithName("forgetRemovedMeetingServer")
            .WithAuditAction(MeetingAudit.ConfirmRecordingsDeleted)
            .WithSummary("Confirms that a removed server's recordings are deleted, so that Actors stops trying.");
    }

    private static Task<ListPage<ListedServer>> ListAsync(
        Caller caller,
        BbbServerService servers,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    ) => servers.ListAsync(caller, query, cancellationToken);

    private static async Task<Created<ListedServer>> AddAsync(
        Caller caller,
        BbbServerService servers,
        AddBbbServerRequest body,
        CancellationToken cancellationToken
    )
    {
        await servers.AddAsync(caller, body.Name, body.ToValues(), cancellationToken);
        var server = await servers.GetAsync(caller, body.Name, cancellationToken);
        return TypedResults.Created($"/api/meetings/servers/{server.Name}", server);
    }

    private static Task<ListedServer> GetAsync(
        Caller caller,
        BbbServerService servers,
        string name,
        CancellationToken cancellationToken
    ) => servers.GetAsync(caller, name, cancellationToken);

    private static async Task<ListedServer> ChangeAsync(
        Caller caller,
        BbbServerService servers,
        string name,
        BbbServerRequest body,
        CancellationToken cancellationToken
    )
    {
        await servers.ChangeAsync(caller, name, body, cancellationToken);
        return await servers.GetAsync(caller, name, cancellationToken);
    }

    private static async Task<NoContent> RemoveAsync(
        Caller caller,
        BbbServerService servers,
        string name,
        CancellationToken cancellationToken
    )
    {
        await servers.RemoveAsync(caller, name, cancellationToken);
        return TypedResults.NoContent();
    }

    private static Task<BbbServerCheckResult> TestAsync(
        Caller caller,
        BbbServerService servers,
        string name,
        CancellationToken cancellationToken
    ) => servers.TestAsync(caller, name, cancellationToken);

    private static async Task<ListPage<RemovedServer>> ListRemovedAsync(
        Caller caller,
        BbbServerService servers,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    )
    {
        var names = await servers.ListRemovedWithRecordingsAsync(caller, cancellationToken);
        return names.Page(query).Select(name => new RemovedServer(name));
    }

    private static async Task<NoContent> ForgetRemovedAsync(
        Caller caller,
        BbbServerService servers,
        string name,
        CancellationToken cancellationToken
    )
    {
        await servers.ConfirmRecordingsDeletedAsync(caller, name, cancellationToken);
        return TypedResults.NoContent();
    }
}

/// <summary>A removed BigBlueButton server from which recordings still have to be deleted.</summary>
internal sealed record RemovedServer(string Name);
