using Dapper;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Actors.Storage;

/// <summary>The connections of a process to the shared database.</summary>
internal sealed partial class PostgresDatabase : IDisposable
{
    public const string Invariant = "Npgsql";

    /// <summary>Those of <see cref="Tables"/>.</summary>
    public const int TableConnections = 6;
    private const int GrainConnections = 8;
    private const int MembershipConnections = 2;

    /// <summary>All scans of a process wait for this connection; a group takes some 20 ms.</summary>
    private const int GroupSeconds = 5;
    private const int GroupBytes = 1 << 20;

    private readonly GenerationGuard _guard;

    public PostgresDatabase(PostgresOptions options, ILogger? logger = null)
    {
        logger ??= NullLogger.Instance;
        _guard = new GenerationGuard(why =>
        {
            LogReplaced(logger, why);
            options.Replaced?.Invoke();
        });
        Health = new StorageHealth(logger);
        Tables = PostgresSetup.Open(options with { MaxConnections = TableConnections }, _guard, logger);
        Groups = PostgresSetup.Build(
            options with
            {
                MaxConnections = 1,
                WriteBufferBytes = GroupBytes,
                CommandTimeoutSeconds = GroupSeconds,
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

    public NpgsqlDataSource Tables { get; }

    /// <summary>One connection for what is written many rows at a time.</summary>
    public NpgsqlDataSource Groups { get; }

    public NpgsqlDataSource Grains { get; }

    /// <summary>For Orleans' list of silos, which must not wait for the others.</summary>
    public NpgsqlDataSource Membership { get; }

    public void ThrowIfReplaced() => _guard.ThrowIfReplaced();

    /// <summary>It is found out to be another or an older one: nothing is read or written any more, and the process ends.</summary>
    public void GiveUp(DatabaseRestoredException why)
    {
        _guard.Refuse(why);
        throw why;
    }

    public void Dispose()
    {
        Groups.Dispose();
        Grains.Dispose();
        Membership.Dispose();
        Tables.Dispose();
        _guard.Dispose();
    }

    [LoggerMessage(Level = LogLevel.Critical, Message = "This process must end")]
    private static partial void LogReplaced(ILogger logger, Exception exception);
}

/// <summary>How a PostgreSQL database is opened.</summary>
internal sealed record PostgresOptions
{
    /// <summary>Npgsql's form: <c>Host=…;Database=…;Username=…</c>.</summary>
    public required string ConnectionString { get; init; }

    public int MaxConnections { get; init; } = 8;

    public int WriteBufferBytes { get; init; } = 8 << 10;

    public int CommandTimeoutSeconds { get; init; } = 15;

    public int ConnectTimeoutSeconds { get; init; } = 5;

    /// <summary>How long the start of a process waits for a database that does not answer yet; programs and database are often started together.</summary>
    public TimeSpan StartPatience { get; init; }

    /// <summary>Ends that wait: the process was told to stop.</summary>
    public CancellationToken Stopping { get; init; }

    /// <summary>Called when the database turns out to be another or an older one than this process wrote to: it must end.</summary>
    public Action? Replaced { get; init; }
}

/// <summary>Opens pools of connections: the server is checked and the schema brought up to date before anything else is asked of it.</summary>
internal static partial class PostgresSetup
{
    public const string ApplicationName = "actors";
    private const int OldestMajor = 15;
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);

    /// <summary>Waits for a server that is just starting, <see cref="PostgresOptions.StartPatience"/> at most; what it refuses is final at once.</summary>
    /// <exception cref="InvalidDataException">The server or the database cannot be used as it is.</exception>
    /// <exception cref="IOException">It cannot be reached.</exception>
    public static NpgsqlDataSource Open(PostgresOptions options, GenerationGuard? guard = null, ILogger? logger = null)
    {
        guard ??= new GenerationGuard();
        var source = Build(options, guard);
        try
        {
            for (var began = TimeProvider.System.GetTimestamp(); ; )
            {
                try
                {
                    using var connection = source.OpenConnection();
                    Check(connection);
                    Schema.Upgrade(source);
                    guard.Arm(connection);
                    return source;
                }
                catch (NpgsqlException failure)
                    when (PostgresFailure.IsStarting(failure)
                        && TimeProvider.System.GetElapsedTime(began) < options.StartPatience
                        && !options.Stopping.IsCancellationRequested
                    )
                {
                    LogWaiting(logger ?? NullLogger.Instance, PostgresFailure.ToIOException(failure).Message);
                    options.Stopping.WaitHandle.WaitOne(s_pause);
                }
            }
        }
        catch (Exception failure)
        {
            source.Dispose();
            throw failure is NpgsqlException ? PostgresFailure.ToIOException(failure) : failure;
        }
    }

    /// <summary>A pool whose connections are all set up alike; none is opened yet.</summary>
    public static NpgsqlDataSource Build(PostgresOptions options, GenerationGuard guard)
    {
        var settings = Parse(options.ConnectionString)
            ?? throw new InvalidDataException(
                "The connection string is not one of PostgreSQL: expected Host=…;Database=…;Username=…;Password=… (setting ConnectionStrings:Actors)."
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
        // the statements of a batch are one implicit transaction; nothing is left on a connection to be reset
        settings.NoResetOnClose = true;
        settings.Multiplexing = false;
        settings.Enlist = false;
        settings.IncludeErrorDetail = false;
        settings.PersistSecurityInfo = false;
        settings.ApplicationName ??= ApplicationName;

        // By SET and not by startup options, which poolers refuse. The transaction of a frozen process must not hold its rows.
        // The rows of a batch are found by their keys, never by scanning: a plan made while a table was empty must not stay when
        // it has grown.
        var setup = $"""
            SET lock_timeout = 3000; SET idle_in_transaction_session_timeout = 2000; SET statement_timeout = {options.CommandTimeoutSeconds
                * 1_000};
            SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 3;
            SET enable_seqscan = off; SET enable_hashjoin = off; SET enable_mergejoin = off; SET jit = off
            """;
        var builder = new NpgsqlDataSourceBuilder(settings.ConnectionString);
        // opened synchronously only at the start, before there is anything to compare with
        builder.UsePhysicalConnectionInitializer(
            connection => connection.Execute(setup),
            async connection =>
            {
                await connection.ExecuteAsync(setup);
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
        catch (Exception failure) when (failure is ArgumentException or FormatException or InvalidOperationException)
        {
            // its message may quote a part of the text, which holds the password
            return null;
        }
    }

    /// <summary>Refuses a server whose settings would break what the storage promises.</summary>
    private static void Check(NpgsqlConnection connection)
    {
        var (commit, encoding, sync, pages, isStandby) = connection.QuerySingle<(string, string, string, string, bool)>(
            "SELECT current_setting('synchronous_commit'), current_setting('server_encoding'), current_setting('fsync'), "
                + "current_setting('full_page_writes'), pg_is_in_recovery()"
        );
        var problem =
            connection.PostgreSqlVersion.Major < OldestMajor
                ? $"it is version {connection.PostgreSqlVersion}, and {OldestMajor} is the oldest that is tested"
            // local: a replica may miss what was acknowledged, the server itself does not
            : commit is "off"
                ? "synchronous_commit is off, so that acknowledged writes would be lost in a crash; set it to on (or remote_write, remote_apply, local)"
            : encoding is not "UTF8" ? $"its encoding is {encoding}; create the database with ENCODING 'UTF8'"
            : sync is "off" || pages is "off" ? "fsync or full_page_writes is off, so that a crash would damage it"
            : isStandby ? "it is a standby that only reads; connect to the primary (Target Session Attributes=primary)"
            : null;
        if (problem is not null)
        {
            throw new InvalidDataException($"The PostgreSQL server cannot be used: {problem}.");
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem} The start waits for it.")]
    private static partial void LogWaiting(ILogger logger, string problem);
}
