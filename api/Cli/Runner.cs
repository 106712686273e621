using System.Net.Sockets;
using Actors.Api.Demo;
using Actors.Silo.Hosting;
using Microsoft.AspNetCore.Connections;

namespace Actors.Api.Cli;

/// <summary>Runs the command that was asked for; what fails at the start is said in one sentence.</summary>
internal static class Runner
{
    private static readonly TimeSpan s_stopPatience = TimeSpan.FromSeconds(5);

    public static async Task<int> RunAsync(
        Arguments arguments,
        WebApplicationBuilder builder,
        Action<WebApplication> pipeline
    )
    {
        var data = builder.Services.Find<DataOptions>();
        try
        {
            MakeFolder(data);
            if (arguments.Command == BackupCommands.Backup || arguments.Command == BackupCommands.Restore)
            {
                return await BackupCommands.RunAsync(arguments.Parsed, builder.Services, builder.Configuration);
            }

            if (!arguments.Serves())
            {
                return await ToolCommands.RunAsync(arguments.Parsed, builder.Build);
            }

            if (
                arguments.Command == Commands.Demo
                && await RunningServer.FindAsync(data, CancellationToken.None) is { } running
            )
            {
                using (running)
                {
                    await DemoCommand.RunAsync(running, data, TimeProvider.System, CancellationToken.None);
                    return Exit.Done;
                }
            }

            await using var app = builder.Build();
            pipeline(app);
            await StartAsync(app);
            if (arguments.Command == Commands.Demo)
            {
                using var own = await RunningServer.FindAsync(data, CancellationToken.None)
                    ?? throw new InvalidOperationException("the server that was just started does not answer");
                await DemoCommand.RunAsync(own, data, TimeProvider.System, CancellationToken.None);
            }

            await app.WaitForShutdownAsync();
            // not 0 where it stopped for a reason that another start may mend
            return Environment.ExitCode;
        }
        catch (Exception failure) when (failure is not HostAbortedException)
        {
            return Exit.With(Exit.Failed, Explain(failure));
        }
    }

    private static void MakeFolder(DataOptions data)
    {
        try
        {
            OwnerFile.MakeFolder(data.FullPath);
            File.Create(
                    Path.Combine(data.FullPath, $".probe-{Environment.ProcessId}"),
                    bufferSize: 1,
                    FileOptions.DeleteOnClose
                )
                .Dispose();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new IOException(
                $"The data folder {data.FullPath} cannot be written to (setting Data:Path).",
                failure
            );
        }
    }

    /// <summary>What was started before the failure is stopped in order: disposing it in mid-work would be logged as failures of their own.</summary>
    private static async Task StartAsync(WebApplication app)
    {
        try
        {
            await app.StartAsync();
        }
        catch (Exception start) when (start is not HostAbortedException)
        {
            try
            {
                using var patience = new CancellationTokenSource(s_stopPatience, TimeProvider.System);
                await app.StopAsync(patience.Token);
            }
            catch (Exception failure)
                when (failure
                        is ArgumentNullException
                            or InvalidOperationException
                            or OperationCanceledException
                            or AggregateException
                )
            {
                // a host that failed before it started its services has nothing to stop; why it failed is said by the caller
            }

            throw;
        }
    }

    private static string Explain(Exception failure)
    {
        var text = failure.Message.ReplaceLineEndings(" ").Trim();
        for (var cause = failure; cause is not null; cause = cause.InnerException)
        {
            switch (cause)
            {
                case AddressInUseException or SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse }:
                    return $"{text.TrimEnd('.')}: another program listens there; choose another address by --urls.";
                case SocketException { SocketErrorCode: SocketError.AccessDenied }:
                    return "The address may not be used by this user: ports below 1024 need rights; choose another one by --urls.";
                case SocketException { SocketErrorCode: SocketError.AddressNotAvailable }:
                    return "The address does not belong to this machine: choose another one by --urls.";
            }
        }

        return text;
    }
}
