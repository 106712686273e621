using Actors.Api;
using Actors.Api.Cli;
using Actors.Api.Printing;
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
if (builder.AddSettings(ApiModules.All) is { Count: > 0 } problems)
{
    return Exit.WithMessage(Exit.InvalidUsage, problems);
}

builder.AddLogs(arguments.Command == Commands.Demo ? LogLevel.Warning : LogLevel.Information);
builder.AddActors(ApiModules.All, arguments.StartsServer());

return await CommandRunner.RunAsync(arguments, builder, app =>
{
    app.UseActors();
    app.MapActors();
});
