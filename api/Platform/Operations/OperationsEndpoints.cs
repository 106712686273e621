using Actors.Silo.Hosting;

namespace Actors.Api.Operations;

/// <summary>The endpoints for the system status, the effective settings and the connection tests.</summary>
public static class OperationsEndpoints
{
    public static void AddOperationsServices(this IServiceCollection services)
    {
        services.AddSingleton<StatusService>().AddSingleton<StatusActions>().AddSingleton<FindingLinks>();
        services.AddSingleton<DataLossService>();
        services.AddSingleton<StatusCheck, StorageStatusCheck>();
        services.AddSingleton<StatusCheck, ClockStatusCheck>().AddSingleton<DeviceClocks>();
        services.AddSingleton<StatusCheck, RequestStatusCheck>();
        services.AddSingleton<StatusCheck, SlownessStatusCheck>();
        services.AddSingleton<SlowRequests>().AddSingleton<SharedWaitReader>().AddHostedService<SlowRequestReporter>();
        services.AddSingleton<SettingsStatusCheck>();
        services.AddSingleton<StatusCheck>(provider => provider.GetRequiredService<SettingsStatusCheck>());
        services.AddSingleton<StatusCheck, CertificateStatusCheck>();
        services.AddSingleton<StatusCheck, LocalAuthorityStatusCheck>();
        services.AddSingleton<StatusCheck, LocalNetworkStatusCheck>();
        services.AddSingleton<StatusCheck, EpochStatusCheck>();
        services.AddSingleton<StatusCheck, RedisStatusCheck>();
        services.AddSingleton<StatusCheck, ProcessStatusCheck>();
        services.AddSingleton<StatusCheck, RuntimeStatusCheck>();
        services.AddSingleton<StatusCheck, MailStatusCheck>();
        services.AddSingleton<StatusCheck, WebhookStatusCheck>();
        services.AddSingleton<StatusCheck, BackupStatusCheck>();
        services.AddSingleton<StatusCheck, TokenStatusCheck>();
        services.AddSingleton(new FindingLink(StatusSubjects.Tokens, Translatable("API keys")));
        services.AddSingleton<StatusCheck, JobStatusCheck>();
        services.AddSingleton<StatusCheck, ErasureStatusCheck>();
        services.AddSingleton<StatusCheck, ProxyStatusCheck>();
        services.AddSingleton<StatusPoller>().AddHostedService(provider => provider.GetRequiredService<StatusPoller>());
        services
            .AddSingleton<FindingLedger>()
            .AddSingleton<FindingHistoryService>()
            .AddHostedService<FindingRecorder>();
        services.AddSingleton<ErrorMailer>().AddHostedService<ErrorAlerts>();
        services.AddSingleton<BackupActions>();
        services.AddSingleton<SettingsService>().AddSingleton<SiloTester>();
        services.AddSingleton<ProxyInspector>().AddSingleton<ProxyCheckStore>().AddSingleton<ProxyCheckService>();
        var isEmbedded = services.GetSettings<ConnectionStringsOptions>().Actors is null;
        if (!isEmbedded)
        {
            services.AddSingleton<FormerEmbeddedData>();
        }

        ProcessHeartbeat.Register(services, isEmbedded ? ProcessRole.Standalone : ProcessRole.Api);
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
            .MapGet("history", ListHistoryAsync)
            .RequireScope(Scopes.ConsoleRead)
            .WithName("listStatusHistory")
            .WithSummary("Lists the findings of the last 90 days with their start and end, latest first.");
        status
            .MapPost("backup", (Caller caller, StatusActions service, CancellationToken cancellationToken) =>
                service.RecordBackupAsync(caller, cancellationToken)
            )
            .RequireScope(Scopes.Admin)
            .WithName("recordBackup")
            .WithAuditAction(PlatformAudit.RecordBackup)
            .WithSummary("Records that a backup has just completed. This does not create a backup.");
        status
            .MapPost("confirm-date", ConfirmDateAsync)
            .RequireScope(Scopes.Admin)
            .WithExample("""{"date":"2027-01-01"}""")
            .WithName("confirmDate")
            .WithAuditAction(PlatformAudit.ConfirmDate)
            .WithSummary("Confirms the server's date after an implausible jump, which resumes retention.")
            .Produces(StatusCodes.Status204NoContent);
        status
            .MapPost("losses/{id}/confirm", ConfirmLossAsync)
            .RequireScope(Scopes.Admin)
            .WithName("confirmLoss")
            .WithAuditAction(PlatformAudit.ConfirmLoss)
            .WithSummary("Confirms the loss of data after a restore or a failover, and so resumes sign-up.")
            .WithDescription("The ID is `stored.epoch.loss.id` in `GET /api/status`.")
            .Produces(StatusCodes.Status204NoContent);
        status
            .MapDelete("processes/{name}", ForgetAsync)
            .RequireScope(Scopes.Admin)
            .WithName("forgetProcess")
            .WithAuditAction(PlatformAudit.ForgetProcess)
            .WithSummary("Removes a process from the status list. A running process reappears with its next heartbeat.")
            .Produces(StatusCodes.Status204NoContent);

        var settings = app.MapSettingsGroup();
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
            .MapPost("tests/mail", TestMailAsync)
            .AsLongRunning()
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithExample("""{"to":"ada@example.org"}""")
            .WithName("testMail")
            .WithAuditAction(PlatformAudit.TestMailServer)
            .WithSummary("Sends a test email through the mail server in effect, or through one that is not saved.");
    }

    /// <summary>Returns the group of administrators' routes under <c>/api/settings</c>.</summary>
    public static RouteGroupBuilder MapSettingsGroup(this IEndpointRouteBuilder app) =>
        app.MapGroup("/api/settings").RequireScope(Scopes.Admin).WithTags("Health");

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

    private static async Task<ListPage<PastFinding>> ListHistoryAsync(
        Caller caller,
        FindingHistoryService service,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    ) => (await service.ListAsync(caller, query, cancellationToken)).Select(PastFinding.From);

    private static Task<ListPage<SettingInfo>> ListAsync(
        Caller caller,
        SettingsService service,
        [AsParameters] ListQuery query,
        string? process,
        bool? given,
        CancellationToken cancellationToken
    ) =>
        service.ListSettingsAsync(caller, process ?? ProcessInfo.CurrentName, given ?? false, query, cancellationToken);

    private static async Task<ListPage<Finding>> TestMailAsync(
        Caller caller,
        SettingsService settings,
        MailServerService mailServers,
        TestMailRequest test
    )
    {
        Finding[] findings = test.Server is { } server
            ? [await mailServers.TestMailServerAsync(caller, test.To, server)]
            : await settings.TestMailAsync(caller, test.To);
        return new(findings, findings.Length);
    }

    private static async Task<IResult> ConfirmDateAsync(
        Caller caller,
        StatusActions service,
        ConfirmDateRequest request,
        CancellationToken cancellationToken
    )
    {
        await service.ConfirmDateAsync(caller, request.Date, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> ConfirmLossAsync(
        Caller caller,
        DataLossService losses,
        string id,
        CancellationToken cancellationToken
    )
    {
        var uuid = Guid.TryParse(id, out var parsed) ? parsed : throw new ProblemException(Problem.NotFound);
        await losses.ConfirmLossAsync(caller, uuid, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> ForgetAsync(
        Caller caller,
        StatusActions service,
        string name,
        CancellationToken cancellationToken
    )
    {
        await service.ForgetProcessAsync(caller, name, cancellationToken);
        return Results.NoContent();
    }
}
