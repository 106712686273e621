using System.Net.Sockets;
using Actors.Silo.Hosting;
using Microsoft.AspNetCore.Connections;

namespace Actors.Api.Cli;

/// <summary>Runs the selected command, and reports a startup failure as a one-line message.</summary>
internal static class CommandRunner
{
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Creates the host builder, with the settings that the command line gives.</summary>
    public static WebApplicationBuilder CreateBuilder(ParsedCommandLine arguments)
    {
        string[] https = arguments.Parsed.GetResult(Commands.HttpsOption) is { Implicit: false }
            ? [$"--Https:Enabled={arguments.Parsed.GetValue(Commands.HttpsOption)}"]
            : [];

        // Turn off configuration reload. Its file watcher would fire on every write if the SQLite database is in the
        // watched folder.
        return WebApplication.CreateSlimBuilder(
            new WebApplicationOptions
            {
                Args = ["--HostBuilder:ReloadConfigOnChange=false", .. https, .. arguments.Settings],
                WebRootPath = StaticPages.WebRootPath,
            }
        );
    }

    public static async Task<int> RunAsync(
        ParsedCommandLine arguments,
        WebApplicationBuilder builder,
        Action<WebApplication> pipeline
    )
    {
        var data = builder.Services.GetSettings<DataOptions>();
        try
        {
            if (arguments.Command == BackupCommands.Backup || arguments.Command == BackupCommands.Restore)
            {
                return await BackupCommands.RunAsync(arguments.Parsed, builder.Services, builder.Configuration);
            }

            if (!arguments.StartsServer())
            {
                return await ToolCommands.RunAsync(arguments.Parsed, builder);
            }

            DataFolder.EnsureWritable(data);
            await using var app = builder.Build();
            app.Services.GetService<FormerEmbeddedData>()
                ?.ThrowIfNotMoved(app.Services.GetRequiredService<PostgresDatabase>);
            pipeline(app);
            await StartAsync(app);
            await app.WaitForShutdownAsync();

            // The exit code is nonzero if the host stopped because of a failure that a restart may fix.
            return Environment.ExitCode;
        }
        catch (Exception exception) when (exception is not HostAbortedException)
        {
            return Exit.WithMessage(Exit.Failure, DescribeFailure(exception, builder.Services));
        }
    }

    /// <summary>
    /// Starts the host. If that fails, it stops the hosted services that did start. Disposing them while they run would
    /// log misleading errors.
    /// </summary>
    private static async Task StartAsync(WebApplication app)
    {
        try
        {
            await app.StartAsync();
        }
        catch (Exception startException) when (startException is not HostAbortedException)
        {
            try
            {
                using var timeout = new CancellationTokenSource(s_stopTimeout, TimeProvider.System);
                await app.StopAsync(timeout.Token);
            }
            catch (Exception exception)
                when (exception
                        is ArgumentNullException
                            or InvalidOperationException
                            or OperationCanceledException
                            or AggregateException
                )
            {
                // Stopping fails if no service had started. Ignore that, and rethrow the startup error below.
            }

            throw;
        }
    }

    private static string DescribeFailure(Exception exception, IServiceCollection settings)
    {
        var text = exception.Message.ReplaceLineEndings(" ").Trim();
        for (var cause = exception; cause is not null; cause = cause.InnerException)
        {
            switch (cause)
            {
                case var _ when DatabaseDamagedException.IsDamage(cause):
                    return $"The database is damaged. {DescribeRestore(settings)} The error was: {text}";
                case AddressInUseException or SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse }:
                    return $"{text.TrimEnd('.')}: another program is using the port. Choose another one with --urls.";
                case SocketException { SocketErrorCode: SocketError.AccessDenied }:
                    return "Permission denied: ports below 1024 require privileges. Choose another port with --urls.";
                case SocketException { SocketErrorCode: SocketError.AddressNotAvailable }:
                    return "The address does not belong to this machine. Choose another one with --urls.";
            }
        }

        return text;
    }

    private static string DescribeRestore(IServiceCollection settings)
    {
        var folder = new BackupFolder(
            settings.GetSettings<BackupOptions>(),
            settings.GetSettings<DataOptions>(),
            TimeProvider.System
        );
        return folder.FindRestorable() is { } newest
            ? $"Stop Actors, and restore the newest backup with '{folder.GetRestoreCommand(newest)}'."
            : "Stop Actors, and restore a backup with 'actors restore FILE --replace'.";
    }
}
