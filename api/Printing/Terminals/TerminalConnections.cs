using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Net.WebSockets;

namespace Actors.Api.Printing;

/// <summary>
/// Tracks the terminals connected to this API process, and periodically tells each terminal's grain that the connection
/// is still open.
/// </summary>
/// <remarks>
/// A terminal grain forgets its connection when it moves to another silo. Connections are therefore also renewed
/// whenever a silo joins or leaves. This class also keeps the sessions from being garbage collected, because Orleans
/// holds observers only by weak reference.
/// </remarks>
internal sealed partial class TerminalConnections(
    IGrainFactory grains,
    SubscriptionRenewer renewals,
    IOptions<PrintingOptions> options,
    IMeterFactory meters,
    TimeProvider time,
    ILogger<TerminalConnections> logger
) : BackgroundWorker
{
    /// <summary>
    /// How long a terminal may send nothing before its connection is closed. The timeout is long, because a terminal
    /// does not answer pings while it is printing.
    /// </summary>
    private static readonly TimeSpan s_idleTimeout = TimeSpan.FromMinutes(3);

    /// <summary>A terminal is pinged after it has been silent for this long.</summary>
    private static readonly TimeSpan s_idleTimeBeforePing = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan s_latePushPeriod = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<Guid, TerminalSession> _sessions = new();

    /// <summary>
    /// Returns whether an exception means that the connection was closed by either side or lost in an outage.
    /// </summary>
    public static bool IsDisconnect(Exception exception) =>
        exception is WebSocketException or IOException or OperationCanceledException or ObjectDisposedException
        || Outages.IsOutage(exception);

    /// <summary>
    /// Registers a session with the terminal's grain. Returns false if the terminal already has a working connection.
    /// </summary>
    public async Task<bool> TryRegisterAsync(TerminalSession session)
    {
        session.ObserverReference = grains.CreateObjectReference<ITerminalObserver>(session);
        for (var isRepeated = false; ; isRepeated = true)
        {
            var known = session.Abilities;
            var outcome = await session.Grain.ConnectAsync(
                new ConnectTerminal(session.Id, isRepeated, known),
                session.ObserverReference
            );
            if (outcome.Status is ConnectStatus.Asked)
            {
                await Task.Delay(options.Value.ProbeTime, time, session.ConnectionClosed);
                continue;
            }

            if (outcome.Token is null)
            {
                LogRefused(session.TerminalId);
                return false;
            }

            _sessions[session.Id] = session;
            await session.OnPushAsync(new QrTokenPush(outcome.Token));
            if (session.Abilities != known)
            {
                // The terminal announced its capabilities while ConnectAsync was running. The grain did not know this
                // connection yet and may have ignored them, so send them again.
                await session.Grain.SetAbilitiesAsync(session.Id, session.Abilities);
            }

            LogConnected(session.TerminalId);
            return true;
        }
    }

    /// <summary>Unregisters a session. Must be called even if <see cref="TryRegisterAsync"/> failed.</summary>
    public async Task UnregisterAsync(TerminalSession session)
    {
        _sessions.TryRemove(session.Id, out _);
        if (session.SendException is { } sendError && !IsDisconnect(sendError))
        {
            LogSendFailed(sendError, session.TerminalId);
        }

        try
        {
            await session.Grain.DisconnectAsync(session.Id);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            // Safe to ignore: the grain drops a connection that is no longer renewed.
            LogConnectionUpdateFailed(exception, session.TerminalId);
        }

        session.IgnorePushes();
        _ = DeleteObserverLaterAsync(session);
    }

    protected override Task WorkAsync(CancellationToken stoppingToken)
    {
        meters
            .Create(PrintingInstruments.MeterName)
            .CreateObservableGauge(
                "actors.printing.terminals",
                () => _sessions.Count,
                description: "Terminals that are connected to this process."
            );
        return renewals.RunAsync(() => _sessions.Values, RenewAsync, stoppingToken);
    }

    /// <summary>A push can arrive after the disconnection, and Orleans logs an error if its observer is gone.</summary>
    /// <remarks>A message in transit takes real time, whatever the product's clock says.</remarks>
    private async Task DeleteObserverLaterAsync(TerminalSession session)
    {
        await Task.Delay(s_latePushPeriod, TimeProvider.System);
        grains.DeleteObjectReference<ITerminalObserver>(session.ObserverReference!);
    }

    private async Task RenewAsync(TerminalSession session)
    {
        try
        {
            var hasTimedOut = session.IdleTime > s_idleTimeout;
            if (!hasTimedOut && session.IdleTime > s_idleTimeBeforePing)
            {
                await session.PingAsync();
            }

            if (
                hasTimedOut
                || !await session.Grain.RenewConnectionAsync(
                    new RenewTerminalConnection(session.Id, session.Abilities),
                    session.ObserverReference!
                )
            )
            {
                session.AbortConnection();
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // Keep the connection open. The next periodic renewal tries again.
            LogConnectionUpdateFailed(exception, session.TerminalId);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Terminal {Terminal} is connected already, so a second connection was rejected. "
            + "Give each machine its own token."
    )]
    private partial void LogRefused(string terminal);

    [LoggerMessage(Level = LogLevel.Information, Message = "Terminal {Terminal} is connected.")]
    private partial void LogConnected(string terminal);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Sending to terminal {Terminal} failed. The connection was closed so that the terminal reconnects."
    )]
    private partial void LogSendFailed(Exception exception, string terminal);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not renew or close the connection of terminal {Terminal}."
    )]
    private partial void LogConnectionUpdateFailed(Exception exception, string terminal);
}
