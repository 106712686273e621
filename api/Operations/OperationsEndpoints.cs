using Actors.Silo.Hosting;

namespace Actors.Api.Operations;

/// <summary>The status, the settings in force and their tests over HTTP.</summary>
internal static class OperationsEndpoints
{
    public static void AddOperationsServices(this IServiceCollection services)
    {
        services.AddSingleton<StatusService>().AddSingleton<SettingsService>();
        ProcessHeartbeat.Add(
            services,
            services.Find<ConnectionStringsOptions>().Actors is null ? ProcessRole.Standalone : ProcessRole.Api
        );
    }

    public static void MapOperationsEndpoints(this IEndpointRouteBuilder app)
    {
        var status = app.MapGroup("/api/status").WithTags("Health");
        status
            .MapGet("", (Caller caller, StatusService service, CancellationToken cancellationToken) =>
                service.GetStatusAsync(caller, cancellationToken)
            )
            .RequireScope(Scopes.ConsoleRead)
            .WithName("getStatus")
            .WithSummary("Processes, storage, queues and the last backup; what is wrong, and what to do.");
        status
            .MapPost("backup", (Caller caller, StatusService service, CancellationToken cancellationToken) =>
                service.RecordBackupAsync(caller, cancellationToken)
            )
            .RequireScope(Scopes.Admin)
            .WithName("recordBackup")
            .WithSummary("Records that a backup was just made; it makes none.");
        status
            .MapDelete("processes/{name}", ForgetAsync)
            .RequireScope(Scopes.Admin)
            .WithName("forgetProcess")
            .WithSummary("Takes a process off the list; one that still runs comes back.")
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
                "Settings in force and their sources, without secrets: of the process that answers, or of one that the status names."
            );
        settings
            .MapPost("tests/mail", (Caller caller, SettingsService service, MailTest test) =>
                service.TestMailAsync(caller, test)
            )
            .WithExample("""{"to":"ada@example.org"}""")
            .WithName("testMail")
            .WithSummary("Has each silo send a mail, and says what came of it.");
        settings
            .MapPost("tests/push", (Caller caller, SettingsService service, PushTest test) =>
                service.TestPushAsync(caller, test)
            )
            .WithExample("""{"user":"ada"}""")
            .WithName("testPush")
            .WithSummary("Notifies each device of a user, and says what its push service answered.");
        settings
            .MapPost("tests/bbb", (Caller caller, SettingsService service) => service.TestBbbAsync(caller))
            .WithName("testBbb")
            .WithSummary("Has each silo ask each BigBlueButton server.");
    }

    private static Task<ListPage<SettingInfo>> ListAsync(
        Caller caller,
        SettingsService service,
        [AsParameters] ListQuery query,
        string? process,
        bool? given,
        CancellationToken cancellationToken
    ) => service.ListSettingsAsync(caller, process ?? ProcessInfo.OwnName, given ?? false, query, cancellationToken);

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

/// <summary>The address that a test mail goes to.</summary>
internal sealed record MailTest(string? To);

/// <summary>The user whose devices get a test notification.</summary>
internal sealed record PushTest(string? User);
