namespace Actors.Api.Printing;

/// <summary>Registers an authenticated terminal's WebSocket, and passes its messages to the terminal's grain.</summary>
internal sealed partial class TerminalSocketHandler(
    TerminalConnections connections,
    ConnectionRevalidator open,
    IHostApplicationLifetime lifetime,
    ILogger<TerminalSocketMiddleware> logger
)
{
    /// <summary>Serves a terminal's connection until it closes.</summary>
    public async Task RunAsync(TerminalSocket socket, CancellationToken aborted)
    {
        await using var abortRegistration = aborted.UnsafeRegister(
            static socket => ((TerminalSocket)socket!).AbortConnection(),
            socket
        );
        // Kestrel stops first and waits for open connections, which would use up the whole shutdown timeout.
        await using var stopRegistration = lifetime.ApplicationStopping.UnsafeRegister(
            static socket => ((TerminalSocket)socket!).AbortConnection(),
            socket
        );
        // Start reading before registering with the grain. Otherwise the terminal's replies to pings would go unread.
        var receiving = socket.RunReceiveLoopAsync(message => HandleAsync(socket, message));
        var id = socket.Id.ToString();
        open.Track(id, new TokenCredential(socket.TerminalId), socket.AbortConnection);
        open.Track(
            ModuleCredential.GetKey(id),
            new ModuleCredential(PrintingGrainModule.Product),
            socket.AbortConnection
        );
        try
        {
            if (await connections.TryRegisterAsync(socket))
            {
                await receiving;
                await socket.CloseAsync();
            }
            else
            {
                await socket.SendErrorAndCloseAsync("Token already used");
            }
        }
        catch (Exception exception) when (TerminalConnections.IsDisconnect(exception))
        {
            // The terminal reconnects after a few seconds.
            LogEnded(socket.SendException ?? exception, socket.TerminalId);
        }
        finally
        {
            open.Untrack(id);
            open.Untrack(ModuleCredential.GetKey(id));
            socket.AbortConnection();
            await connections.UnregisterAsync(socket);
            await receiving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task HandleAsync(TerminalSocket socket, TerminalMessage message)
    {
        var grain = socket.Grain;
        if (message.Abilities is { } abilities)
        {
            if (socket.ApplyHello(abilities) is { IsEmpty: false } sentWithoutId)
            {
                await grain.MarkSentInPrintApiFormatAsync(socket.Id, sentWithoutId);
            }

            await grain.SetAbilitiesAsync(socket.Id, abilities);
        }
        else if (message.AcknowledgedId is { } item)
        {
            await grain.AcknowledgeAsync(socket.Id, item);
        }
        else if (message.ReportedJobId is { } job)
        {
            // This protocol cannot take a job back, so one that is stopped before its first sheet must count as begun.
            var progress = message.Progress!;
            var mayBeCancelled = progress is { State: PrintState.Stopped, Sheet: 0 };
            await grain.ReportProgressAsync(socket.Id, job, mayBeCancelled ? progress with { Sheet = null } : progress);
        }
        else if (message.Printer is { } printer)
        {
            await grain.ReportPrinterAsync(socket.Id, printer.ToReport());
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "The connection of terminal {Terminal} ended.")]
    private partial void LogEnded(Exception reason, string terminal);
}
