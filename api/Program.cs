using Actors.Api.Cli;
using Actors.Api.Demo;
using Actors.Api.Https;
using Actors.Api.Meetings;
using Actors.Api.Notifications;
using Actors.Api.Operations;
using Actors.Api.Permits;
using Actors.Api.Printing;
using Actors.Api.Privacy;
using Actors.Api.StaffConsole;
using Actors.Api.Tallying;
using Actors.Api.Webhooks;
using Actors.Silo.Hosting;
using Actors.Silo.Telemetry;

if (args is [PdfWorker.CommandName])
{
    return PdfWorker.Run();
}

if (ParsedCommandLine.Parse(Commands.Root, args, out var code) is not { } arguments)
{
    return code;
}

if (arguments.Command == Commands.Vapid)
{
    return ToolCommands.PrintVapidKeys();
}

string[] https = arguments.Parsed.GetResult(Commands.HttpsOption) is { Implicit: false }
    ? [$"--Https:Enabled={arguments.Parsed.GetValue(Commands.HttpsOption)}"]
    : [];

// Turn off configuration reload. Its file watcher would fire on every write if the SQLite database is in the watched
// folder.
var builder = WebApplication.CreateSlimBuilder(
    new WebApplicationOptions
    {
        Args = ["--HostBuilder:ReloadConfigOnChange=false", .. https, .. arguments.Settings],
        WebRootPath = StaticPages.WebRootPath,
    }
);
if (builder.AddSettings() is { Count: > 0 } problems)
{
    return Exit.WithMessage(Exit.InvalidUsage, problems);
}

builder.AddLogs(arguments.Command == Commands.Demo ? LogLevel.Warning : LogLevel.Information);
builder.AddKestrel();
builder.AddApiTelemetry();
builder.AddOrleansSiloOrClient(arguments.StartsServer());
builder.Services.AddHttpPipeline();
builder.Services.AddHealth();
builder.Services.AddProblems();
builder.Services.AddPages();
builder.Services.AddAuthenticationAndScopes();
builder.Services.AddStaffAccounts();
builder.Services.AddAudit();
builder.Services.AddOperationsServices();
builder.Services.AddOrganisationServices();
builder.Services.AddAttemptLimits();
builder.Services.AddStaffConsole();
builder.Services.AddHubs();
builder.Services.AddTallyingServices();
builder.Services.AddPrintingServices();
builder.Services.AddMeetingsServices();
builder.Services.AddNotificationsServices();
builder.Services.AddPermitsServices();
builder.Services.AddWebhooksServices();
builder.Services.AddPrivacyServices();
builder.Services.AddDemo(arguments.StartsServer());
builder.Services.AddApiDocs();

return await CommandRunner.RunAsync(arguments, builder, app =>
{
    app.UseProxies();
    app.UseTerminalSockets();
    app.UseLingeringClose();
    app.UseRequestLog();
    app.UseSecurityHeaders();
    app.UseProblems();
    app.UseDotSegmentRejection();
    app.UseHstsUnlessLocalAuthority();
    app.UseResponseCompression();
    app.UsePages();
    app.UseDocsPage();
    app.UseDemoSwitch();
    app.UseHeadAsGet();
    app.UseRouting();
    app.UseConfiguredCors();
    app.UsePrintingCors();
    app.UseMeetingsCors();
    app.UsePermitCheckCors();
    app.UseModules();
    app.UseBodyBudget();
    app.UseBodyTimeouts();
    app.UseAuthentication();
    app.UseAuthorization();
    app.UseReadLimit();
    app.UseUserAuthentication();
    app.UseEncodingValidation();

    app.MapPage("/", "index.html");
    app.MapModule(ProductModule.Events).MapPage("/scanner-check", "scanner-check.html");
    app.MapPrivacyNotice();
    app.MapTrustEndpoints();
    app.MapHealth();
    app.MapOperationsEndpoints();
    app.MapOrganisationEndpoints();
    app.MapTokenEndpoints();
    app.MapTeamEndpoints();
    app.MapAuditEndpoints();
    app.MapDashboard();
    app.MapStaffConsole();
    app.MapModule(ProductModule.Events).MapTallyingEndpoints();
    app.MapModule(ProductModule.Printing).MapPrintingEndpoints();
    app.MapModule(ProductModule.Meetings).MapMeetingsEndpoints();
    app.MapModule(ProductModule.Notifications).MapNotificationsEndpoints();
    app.MapModule(ProductModule.Permits).MapPermitsEndpoints();
    app.MapWebhooksEndpoints();
    app.MapPrivacyEndpoints();
    app.MapDemo();
    app.MapOpenApi();
});
