using Actors.Silo.Hosting;

namespace Actors.Api.Operations;

/// <summary>The endpoints for the system status, the effective settings and the connection tests.</summary>
internal static class OperationsEndpoints
{
    public static void AddOperationsServices(this IServiceCollection services)
    {
        services.AddSingleton<StatusService>().AddSingleton<SettingsService>().AddSingleton<SecretsService>();
        services.AddSingleton<ProxyInspector>().AddSingleton<ProxyCheckStore>().AddSingleton<ProxyCheckService>();
        ProcessHeartbeat.Register(
            services,
            services.GetSettings<ConnectionStringsOptions>().Actors is null ? ProcessRole.Standalone : ProcessRole.Api
        );
    }

    public static void MapOperationsEndpoints(this IEndpointRouteBuilder app)
    {
        var status = app.MapGroup("/api/status").WithTags("Health");
        status
            .MapGet("", GetStatusAsync)
            .RequireScope(Scopes.ConsoleRead)
            .WithName("getStatus")
            .WithSummary("Returns the status of processes, storage, queues and backups, and how to fix any problems.");
        status
            .MapPost("backup", (Caller caller, StatusService service, CancellationToken cancellationToken) =>
                service.RecordBackupAsync(caller, cancellationToken)
            )
            .RequireScope(Scopes.Admin)
            .WithName("recordBackup")
            .WithSummary("Records that a backup has just completed. This does not create a backup.");
        status
            .MapDelete("processes/{name}", ForgetAsync)
            .RequireScope(Scopes.Admin)
            .WithName("forgetProcess")
            .WithSummary("Removes a process from the status list. A running process reappears with its next heartbeat.")
            .Produces(StatusCodes.Status204NoContent);

        var settings = app.MapGroup("/api/settings")
            .RequireScope(Scopes.Admin)
            .WithTags("Health")
            .ProducesProblem(StatusCodes.Status400BadRequest);
        settings
            .MapGet("", ListAsync)
            .WithName("listSettings")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary(
                "Lists the settings of one process and where each was configured, with secrets masked. "
                    + "Set the 'process' query parameter to a name from GET /api/status. "
                    + "By default, the process that handles the request is used."
            );
        settings
            .MapPost("tests/mail", (Caller caller, SettingsService service, TestMailRequest test) =>
                service.TestMailAsync(caller, test)
            )
            .WithExample("""{"to":"ada@example.org"}""")
            .WithName("testMail")
            .WithSummary("Sends a test email from each silo and returns the results.");
        settings
            .MapPost("tests/push", (Caller caller, SettingsService service, TestPushRequest test) =>
                service.TestPushAsync(caller, test)
            )
            .WithExample("""{"user":"ada"}""")
            .WithMetadata(new RequiredModule(ProductModule.Notifications))
            .WithName("testPush")
            .WithSummary("Sends a test notification to each enabled device of a user and returns the results.");
        settings
            .MapPost("tests/bbb", (Caller caller, SettingsService service) => service.TestBbbAsync(caller))
            .WithMetadata(new RequiredModule(ProductModule.Meetings))
            .WithName("testBbb")
            .WithSummary("Tests the connection from each silo to each BigBlueButton server.");
        settings
            .MapGet("secrets", (Caller caller, SecretsService service, CancellationToken cancellationToken) =>
                service.GetSecretsAsync(caller, cancellationToken)
            )
            .WithName("getSecretsStatus")
            .WithSummary("Returns whether stored secrets are encrypted, and when the user token key was replaced.");
        settings
            .MapPost(
                "secrets/user-token-key",
                (
                    Caller caller,
                    SecretsService service,
                    RotateUserTokenKeyRequest request,
                    CancellationToken cancellationToken
                ) => service.RotateUserTokenKeyAsync(caller, request, cancellationToken)
            )
            .WithExample("""{"graceDays":30}""")
            .WithName("rotateUserTokenKey")
            .WithSummary("Replaces the key that signs user and device tokens. Old tokens work for the grace period.");
    }

    private static async Task<StatusReport> GetStatusAsync(
        HttpContext http,
        Caller caller,
        StatusService service,
        ProxyInspector proxy
    )
    {
        var status = await service.GetStatusAsync(caller, http.RequestAborted);
        return status with { RequestProxyCheck = proxy.Inspect(http.Request) };
    }

    private static Task<ListPage<SettingInfo>> ListAsync(
        Caller caller,
        SettingsService service,
        [AsParameters] ListQuery query,
        string? process,
        bool? given,
        CancellationToken cancellationToken
    ) =>
        service.ListSettingsAsync(caller, process ?? ProcessInfo.CurrentName, given ?? false, query, cancellationToken);

    private static async Task<IResult> ForgetAsync(
        Caller caller,
        StatusService service,
        string name,
        CancellationToken cancellationToken
    )
    {
        await service.ForgetProcessAsync(caller, name, cancellationToken);
        return Results.NoContent();
    }
}
