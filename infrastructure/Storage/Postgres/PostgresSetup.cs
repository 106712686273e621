using Dapper;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Actors.Storage;

/// <summary>Creates and configures PostgreSQL connection pools.</summary>
internal static partial class PostgresSetup
{
    public const string ApplicationName = "actors";
    private const int MinMajorVersion = 15;
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Creates a pool, validates the database settings and applies pending schema migrations. Retries for up to
    /// <see cref="PostgresOptions.StartupTimeout"/> while the database is starting, and up to
    /// <see cref="PostgresOptions.MigrationRetries"/> times after a lock conflict. Other errors are not retried.
    /// </summary>
    /// <exception cref="InvalidDataException">The database or its connection pooler is not supported.</exception>
    /// <exception cref="DependencyUnavailableException">
    /// The database is unreachable or rejects the login, or a table stays locked.
    /// </exception>
    public static NpgsqlDataSource Open(
        PostgresOptions options,
        DatabaseRestoreDetector? guard = null,
        ILogger? logger = null
    )
    {
        guard ??= new DatabaseRestoreDetector();
        logger ??= NullLogger.Instance;
        var source = Build(options, guard);
        try
        {
            var startedAt = TimeProvider.System.GetTimestamp();
            var retriesLeft = options.MigrationRetries;
            while (true)
            {
                try
                {
                    ValidateAndMigrate(options);
                    using var connection = source.OpenConnection();
                    guard.Initialize(connection);
                    break;
                }
                catch (DependencyUnavailableException exception)
                    when (PostgresFailure.IsLockConflict(exception.InnerException)
                        && retriesLeft > 0
                        && !options.StoppingToken.IsCancellationRequested
                    )
                {
                    retriesLeft--;
                    WaitBeforeRetry(exception);
                }
                catch (NpgsqlException exception)
                    when (PostgresFailure.IsTransientAtStartup(exception)
                        && TimeProvider.System.GetElapsedTime(startedAt) < options.StartupTimeout
                        && !options.StoppingToken.IsCancellationRequested
                    )
                {
                    WaitBeforeRetry(PostgresFailure.ToIOException(exception));
                }
            }

            options.ClusterLock?.Claim(source, options.StoppingToken);
            return source;
        }
        catch (Exception exception)
        {
            source.Dispose();
            throw exception is NpgsqlException ? PostgresFailure.ToIOException(exception) : exception;
        }

        void WaitBeforeRetry(IOException problem)
        {
            LogWaiting(logger, problem.Message);
            options.StoppingToken.WaitHandle.WaitOne(s_retryDelay);
        }
    }

    /// <summary>Creates a pool that applies the same session settings to every connection. Does not connect.</summary>
    public static NpgsqlDataSource Build(PostgresOptions options, DatabaseRestoreDetector guard)
    {
        var settings = Parse(options.ConnectionString)
            ?? throw new InvalidDataException(
                "ConnectionStrings:Actors is not a valid PostgreSQL connection string. "
                    + "Expected Host=…;Database=…;Username=…;Password=…"
            );
        settings.Pooling = true;
        settings.MaxPoolSize = options.MaxConnections;
        settings.MinPoolSize = 0;
        settings.WriteBufferSize = options.WriteBufferBytes;
        settings.Timeout = options.ConnectTimeoutSeconds;
        settings.CommandTimeout = options.CommandTimeoutSeconds;
        settings.KeepAlive = 15;
        settings.TcpKeepAlive = true;
        settings.MaxAutoPrepare = 60;
        settings.AutoPrepareMinUsages = 2;
        // Each command runs as one implicit transaction and leaves no session state that would need a reset.
        settings.NoResetOnClose = true;
        settings.Enlist = false;
        settings.IncludeErrorDetail = false;
        settings.PersistSecurityInfo = false;
        settings.ApplicationName ??= ApplicationName;

        // Apply the session settings with SET, because connection poolers such as PgBouncer reject startup options. The
        // timeouts keep a frozen process from holding row locks. Sequential scans are disabled because PostgreSQL would
        // plan one while a table is empty, and keep that plan after the table has grown.
        var statementTimeoutMs = options.CommandTimeoutSeconds * 1_000;
        var setup = $"""
            SET lock_timeout = 3000; SET idle_in_transaction_session_timeout = 2000;
            SET statement_timeout = {statementTimeoutMs};
            SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 3;
            SET enable_seqscan = off; SET enable_hashjoin = off; SET enable_mergejoin = off; SET jit = off
            """;
        var builder = new NpgsqlDataSourceBuilder(settings.ConnectionString);
        // Check for a replaced database only when a connection is opened asynchronously. Connections are opened
        // synchronously only at startup, when there is no earlier state to compare with.
        builder.UsePhysicalConnectionInitializer(
            connection =>
            {
                connection.Execute(setup);
                options.ClusterLock?.Acquire(connection);
            },
            async connection =>
            {
                await connection.ExecuteAsync(setup);
                await (options.ClusterLock?.AcquireAsync(connection) ?? Task.CompletedTask);
                await guard.CheckAsync(connection);
            }
        );
        return builder.Build();
    }

    public static NpgsqlConnectionStringBuilder? Parse(string connectionString)
    {
        try
        {
            return new NpgsqlConnectionStringBuilder(connectionString);
        }
        catch (Exception exception)
            when (exception is ArgumentException or FormatException or InvalidOperationException)
        {
            // Discard the exception: its message may quote the connection string, including the password.
            return null;
        }
    }

    /// <summary>Uses a pool with its own application name, which <see cref="PostgresUpgrade.Run"/> needs.</summary>
    private static void ValidateAndMigrate(PostgresOptions options)
    {
        var settings = Parse(options.ConnectionString)!;
        var applicationName = settings.ApplicationName ?? ApplicationName;
        settings.ApplicationName = $"upgrade by {applicationName}";
        options = options with { ConnectionString = settings.ConnectionString, MaxConnections = 2, ClusterLock = null };
        ConnectionPoolerCheck.ThrowIfSessionsAreShared(options);
        using var source = Build(options, new DatabaseRestoreDetector());
        using (var connection = source.OpenConnection())
        {
            ValidateConfiguration(connection);
        }

        PostgresUpgrade.Run(source, options, applicationName);
    }

    /// <summary>Throws if the database's version or settings would break the storage guarantees.</summary>
    private static void ValidateConfiguration(NpgsqlConnection connection)
    {
        if (FindConfigurationProblem(connection) is { } problem)
        {
            throw new InvalidDataException($"The PostgreSQL server cannot be used: {problem}.");
        }
    }

    private static string? FindConfigurationProblem(NpgsqlConnection connection)
    {
        const string Query = """
            SELECT current_setting('synchronous_commit') AS SynchronousCommit,
                current_setting('server_encoding') AS Encoding, current_setting('fsync') AS Fsync,
                current_setting('full_page_writes') AS FullPageWrites, pg_is_in_recovery() AS IsStandby
            """;
        var settings = connection.QuerySingle<ServerSettings>(Query);
        var (synchronousCommit, encoding, fsync, fullPageWrites, isStandby) = settings;
        if (connection.PostgreSqlVersion.Major < MinMajorVersion)
        {
            return $"it is version {connection.PostgreSqlVersion}, but version {MinMajorVersion} or later is required";
        }

        // Only "off" is rejected. With "local", a replica may lose acknowledged writes, but the primary does not.
        if (synchronousCommit is "off")
        {
            return "synchronous_commit is off, so a crash would lose acknowledged writes. "
                + "Set it to on, remote_write, remote_apply or local";
        }

        if (encoding is not "UTF8")
        {
            return $"its encoding is {encoding}. Create the database with ENCODING 'UTF8'";
        }

        if (fsync is "off" || fullPageWrites is "off")
        {
            return "fsync or full_page_writes is off, so a crash could corrupt the database. Turn both on";
        }

        if (isStandby)
        {
            return "it is a read-only standby. Connect to the primary (Target Session Attributes=primary)";
        }

        return null;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem} Startup is waiting for the database.")]
    private static partial void LogWaiting(ILogger logger, string problem);

    private sealed record ServerSettings(
        string SynchronousCommit,
        string Encoding,
        string Fsync,
        string FullPageWrites,
        bool IsStandby
    );
}
