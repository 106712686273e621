using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Actors.Storage;

/// <summary>The connection pools that a process keeps to the cluster's PostgreSQL database.</summary>
public sealed partial class PostgresDatabase : IDisposable
{
    public const string Invariant = "Npgsql";

    /// <summary>The size of the <see cref="Tables"/> pool.</summary>
    public const int TableConnections = 6;
    private const int GrainConnections = 8;
    private const int MembershipConnections = 2;

    /// <summary>
    /// The command timeout for batch writes, which normally take about 20 ms. It is short because all scans in this
    /// process are written over one connection, so a stuck batch delays them all.
    /// </summary>
    private const int BatchTimeoutSeconds = 5;
    private const int BatchBufferBytes = 1 << 20;

    private readonly GenerationGuard _guard;

    public PostgresDatabase(PostgresOptions options, ILogger? logger = null)
    {
        logger ??= NullLogger.Instance;
        _guard = new GenerationGuard(exception =>
        {
            LogReplaced(logger, exception);
            options.OnReplaced?.Invoke();
        });
        Health = new StorageHealth(logger);
        Tables = PostgresSetup.Open(options with { MaxConnections = TableConnections }, _guard, logger);
        Batches = PostgresSetup.Build(
            options with
            {
                MaxConnections = 1,
                WriteBufferBytes = BatchBufferBytes,
                CommandTimeoutSeconds = BatchTimeoutSeconds,
            },
            _guard
        );
        Grains = PostgresSetup.Build(options with { MaxConnections = GrainConnections }, _guard);
        Membership = PostgresSetup.Build(
            options with
            {
                MaxConnections = MembershipConnections,
                CommandTimeoutSeconds = 2,
                ConnectTimeoutSeconds = 2,
            },
            _guard
        );
    }

    public StorageHealth Health { get; }

    /// <summary>The pool for the application tables.</summary>
    public NpgsqlDataSource Tables { get; }

    /// <summary>A dedicated connection for batch writes.</summary>
    public NpgsqlDataSource Batches { get; }

    /// <summary>The pool for grain state and reminders.</summary>
    public NpgsqlDataSource Grains { get; }

    /// <summary>The pool for the Orleans membership table, which must not queue behind other queries.</summary>
    public NpgsqlDataSource Membership { get; }

    public void ThrowIfReplaced() => _guard.ThrowIfReplaced();

    /// <summary>
    /// Blocks all further reads and writes, starts shutting down the process, and throws <paramref name="exception"/>.
    /// Call it on discovering that the database was replaced or rolled back.
    /// </summary>
    public void ThrowDatabaseReplaced(DatabaseRestoredException exception)
    {
        _guard.MarkReplaced(exception);
        throw exception;
    }

    public void Dispose()
    {
        Batches.Dispose();
        Grains.Dispose();
        Membership.Dispose();
        Tables.Dispose();
        _guard.Dispose();
    }

    [LoggerMessage(Level = LogLevel.Critical, Message = "This process is shutting down")]
    private static partial void LogReplaced(ILogger logger, Exception exception);
}
