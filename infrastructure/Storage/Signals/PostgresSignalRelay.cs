using System.Threading.Channels;
using Actors.Jobs;
using Npgsql;

namespace Actors.Storage;

/// <summary>Carries signals between the processes of a cluster, with PostgreSQL's LISTEN and NOTIFY.</summary>
/// <remarks>
/// NOTIFY is not part of the write that it announces, because it holds a server-wide lock during the commit.
/// </remarks>
internal sealed partial class PostgresSignalRelay : BackgroundWorker
{
    private const string ChannelName = "actors_signal";

    private static readonly TimeSpan s_reconnectDelay = TimeSpan.FromSeconds(1);

    private readonly PostgresDatabase _database;
    private readonly Tables _tables;
    private readonly ILogger _logger;
    private readonly string _sender = Guid.NewGuid().ToString("N");
    private readonly Channel<string> _outgoing = Channel.CreateUnbounded<string>();
    private readonly Lock _lock = new();

    /// <summary>The signals that have a send loop, and whether each has been published since it was sent.</summary>
    private readonly Dictionary<string, bool> _isPending = new(StringComparer.Ordinal);

    public PostgresSignalRelay(PostgresDatabase database, Tables tables, ILogger<PostgresSignalRelay> logger)
    {
        _database = database;
        _tables = tables;
        _logger = logger;
        tables.Signals.Forward = Enqueue;
    }

    /// <summary>A signal is sent at once. Its repetitions within this time are merged and sent afterwards.</summary>
    public static TimeSpan MinInterval { get; } = TimeSpan.FromSeconds(1);

    protected override bool IgnoresRestoreGate => true;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        WriteWaitTracker.MarkAsBackground();
        await Task.WhenAll(ListenAsync(stoppingToken), StartSendLoopsAsync(stoppingToken));
    }

    private void Enqueue(string name)
    {
        lock (_lock)
        {
            if (!_isPending.ContainsKey(name))
            {
                _outgoing.Writer.TryWrite(name);
            }

            _isPending[name] = true;
        }
    }

    private bool TryDequeue(string name)
    {
        lock (_lock)
        {
            if (_isPending[name])
            {
                _isPending[name] = false;
                return true;
            }

            _isPending.Remove(name);
            return false;
        }
    }

    private async Task StartSendLoopsAsync(CancellationToken cancellationToken)
    {
        await foreach (var name in _outgoing.Reader.ReadAllAsync(cancellationToken))
        {
            SendWhilePendingAsync(name, cancellationToken).Ignore();
        }
    }

    private async Task SendWhilePendingAsync(string name, CancellationToken cancellationToken)
    {
        while (TryDequeue(name))
        {
            try
            {
                await _tables.FindAsync<int>(
                    $"SELECT 1 FROM pg_notify('{ChannelName}', @payload)",
                    new { payload = $"{_sender} {name}" },
                    cancellationToken
                );
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                var cause = exception.GetType().Name;
                LogInterrupted(_logger, cause);
                Enqueue(name);
            }

            await Task.Delay(MinInterval, TimeProvider.System, cancellationToken);
        }
    }

    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                using var connectionLifetime = CancellationTokenSource.CreateLinkedTokenSource(
                    cancellationToken,
                    _database.ReplacementToken
                );
                await ReceiveAsync(connectionLifetime.Token);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                var cause = exception.GetType().Name;
                LogInterrupted(_logger, cause);

                // A lost connection is the first sign of a failover.
                _database.CheckNeeded.RaiseLocally();
            }

            await Task.Delay(s_reconnectDelay, TimeProvider.System, cancellationToken);
        }
    }

    private async Task ReceiveAsync(CancellationToken cancellationToken)
    {
        await using var connection = await _database.ListenerPool.OpenConnectionAsync(cancellationToken);
        connection.Notification += (_, notification) =>
        {
            if (notification.Payload.Split(' ') is [var sender, var name] && sender != _sender)
            {
                _tables.Signals[name].RaiseLocally();
            }
        };
        await using var listen = new NpgsqlCommand($"LISTEN {ChannelName}", connection);
        await listen.ExecuteNonQueryAsync(cancellationToken);

        // PostgreSQL does not keep notifications for a listener that was disconnected.
        _tables.Signals.RaiseAllLocally();
        while (!cancellationToken.IsCancellationRequested)
        {
            await connection.WaitAsync(cancellationToken);
        }
    }

    // The health check reports an outage.
    [LoggerMessage(Level = LogLevel.Debug, Message = "Signals between processes are interrupted: {Error}")]
    private static partial void LogInterrupted(ILogger logger, string error);
}
