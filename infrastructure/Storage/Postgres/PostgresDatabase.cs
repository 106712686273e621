using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Actors.Storage;

/// <summary>The connection pools that a process keeps to the cluster's PostgreSQL database.</summary>
public sealed partial class PostgresDatabase : IDisposable
{
    public const string Invariant = "Npgsql";

    /// <summary>The size of the <see cref="TablePool"/> pool.</summary>
    public const int TablePoolSize = 6;

    /// <summary>The size of the <see cref="BatchPool"/> pool: how many campaigns a silo can commit at a time.</summary>
    internal const int BatchPoolSize = 4;
    private const int GrainPoolSize = 8;
    private const int MembershipPoolSize = 2;

    /// <summary>
    /// The command timeout for batch writes, which normally take about 20 ms. It is short because all scans in this
    /// process share a few connections, and a stuck batch delays all later scans of its campaign.
    /// </summary>
    private const int BatchTimeoutSeconds = 5;
    private const int BatchBufferBytes = 1 << 20;

    /// <summary>While new connections are read-only too, every failed write would otherwise reopen all pools.</summary>
    private static readonly TimeSpan s_minReplacementInterval = TimeSpan.FromSeconds(1);

    private readonly DatabaseRestoreDetector _guard;
    private readonly Lock _replacementLock = new();
    private CancellationTokenSource _replacement = new();
    private long? _replacedAt;

    public PostgresDatabase(PostgresOptions options, ILogger? logger = null)
    {
        logger ??= NullLogger.Instance;
        var onReplaced = options.OnReplaced;
        _guard = new DatabaseRestoreDetector(ShutDown);
        if (options.Cluster is { } cluster)
        {
            options = options with { ClusterLock = new ClusterLock(cluster, ShutDown) };
        }

        Health = new StorageHealth(logger);
        TablePool = PostgresSetup.Open(options with { MaxConnections = TablePoolSize }, _guard, logger);
        BatchPool = PostgresSetup.Build(
            options with
            {
                MaxConnections = BatchPoolSize,
                WriteBufferBytes = BatchBufferBytes,
                CommandTimeoutSeconds = BatchTimeoutSeconds,
            },
            _guard
        );
        GrainPool = PostgresSetup.Build(options with { MaxConnections = GrainPoolSize }, _guard);
        ListenerPool = PostgresSetup.Build(options with { MaxConnections = 1 }, _guard);
        MembershipPool = PostgresSetup.Build(
            options with
            {
                MaxConnections = MembershipPoolSize,
                CommandTimeoutSeconds = 2,
                ConnectTimeoutSeconds = 2,
            },
            _guard
        );

        void ShutDown(Exception reason)
        {
            LogReplaced(logger, reason);
            onReplaced?.Invoke();
        }
    }

    public StorageHealth Health { get; }

    /// <summary>When this process last began to append to a log, by <see cref="TimeProvider.System"/>.</summary>
    public long LastAppendTimestamp { get; internal set; }

    /// <summary>The pool for the application tables.</summary>
    public NpgsqlDataSource TablePool { get; }

    /// <summary>The pool for batch writes.</summary>
    public NpgsqlDataSource BatchPool { get; }

    /// <summary>The pool for grain state and reminders.</summary>
    public NpgsqlDataSource GrainPool { get; }

    /// <summary>The pool for the Orleans membership table, which must not queue behind other queries.</summary>
    public NpgsqlDataSource MembershipPool { get; }

    /// <summary>The connection on which <see cref="PostgresSignalRelay"/> waits.</summary>
    internal NpgsqlDataSource ListenerPool { get; }

    /// <summary>Wakes <see cref="EpochMonitor"/> on a write, a request's read or a lost connection.</summary>
    internal Signal CheckNeeded { get; } = new();

    /// <summary>Tells the holder of a long-lived connection to return it, so that it can be replaced.</summary>
    internal CancellationToken ReplacementToken
    {
        get
        {
            lock (_replacementLock)
            {
                return _replacement.Token;
            }
        }
    }

    private NpgsqlDataSource[] Pools => [BatchPool, GrainPool, ListenerPool, MembershipPool, TablePool];

    public void ThrowIfReplaced() => _guard.ThrowIfReplaced();

    /// <summary>Replaces every connection if a write failed because its own was read-only.</summary>
    /// <remarks>
    /// After a switchover, open connections can stay with the former primary. Those that only read or listen never
    /// notice, so all pools are cleared. <see cref="DatabaseRestoreDetector"/> checks each new connection.
    /// </remarks>
    public void ReplaceConnectionsIfReadOnly(Exception failure)
    {
        if (!PostgresFailure.IsReadOnly(failure))
        {
            return;
        }

        lock (_replacementLock)
        {
            if (_replacedAt is { } last && TimeProvider.System.GetElapsedTime(last) < s_minReplacementInterval)
            {
                return;
            }

            _replacedAt = TimeProvider.System.GetTimestamp();
            foreach (var pool in Pools)
            {
                pool.Clear();
            }

            using var previous = _replacement;
            _replacement = new CancellationTokenSource();
            previous.Cancel();
        }
    }

    /// <summary>
    /// Blocks all further reads and writes, starts shutting down the process, and throws <paramref name="exception"/>.
    /// Call it on discovering that the database was replaced or rolled back.
    /// </summary>
    public void ThrowDatabaseReplaced(DatabaseRestoredException exception)
    {
        _guard.MarkReplaced(exception);
        throw exception;
    }

    /// <summary>
    /// Checks the server's state. After a failover, it either starts a new epoch or, if writes may be lost, starts
    /// shutting down the process.
    /// </summary>
    /// <returns>The ID of the current epoch, or null if a new one may just have begun.</returns>
    /// <exception cref="DependencyUnavailableException">The database is unavailable or was replaced.</exception>
    internal async Task<Guid?> CheckForFailoverAsync(CancellationToken cancellationToken)
    {
        ThrowIfReplaced();
        try
        {
            await using var connection = await TablePool.OpenConnectionAsync(cancellationToken);
            var state = await _guard.CheckAsync(connection);
            await _guard.RecordFailoverAsync(connection);
            return state?.FindNewEpochReason() is null ? state?.EpochId : null;
        }
        catch (Exception exception)
            when (exception is NpgsqlException or IOException or TimeoutException or SocketException)
        {
            if (PostgresFailure.IsConnectionLost(exception) && !PostgresFailure.IsPoolExhausted(exception))
            {
                // The other pooled connections are probably broken too.
                TablePool.Clear();
            }

            ReplaceConnectionsIfReadOnly(exception);
            throw PostgresFailure.ToIOException(exception);
        }
    }

    public void Dispose()
    {
        foreach (var pool in Pools)
        {
            pool.Dispose();
        }

        _replacement.Dispose();
    }

    [LoggerMessage(Level = LogLevel.Critical, Message = "This process is shutting down")]
    private static partial void LogReplaced(ILogger logger, Exception exception);
}
