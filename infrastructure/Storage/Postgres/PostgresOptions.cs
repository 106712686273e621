namespace Actors.Storage;

/// <summary>Options for a PostgreSQL connection pool.</summary>
public sealed record PostgresOptions
{
    /// <summary>An Npgsql connection string, such as <c>Host=…;Database=…;Username=…</c>.</summary>
    public required string ConnectionString { get; init; }

    /// <summary>The modules whose tables are created along with those of the platform.</summary>
    public IReadOnlyList<ModuleSchema> Modules { get; init; } = [];

    public int MaxConnections { get; init; } = 8;

    public int WriteBufferBytes { get; init; } = 8 << 10;

    public int CommandTimeoutSeconds { get; init; } = 15;

    public int ConnectTimeoutSeconds { get; init; } = 5;

    /// <summary>
    /// How long to retry at startup while the database is unreachable. The application and the database are often
    /// started together.
    /// </summary>
    public TimeSpan StartupTimeout { get; init; }

    /// <summary>
    /// How often to retry a migration that could not lock its tables. A retry after a lock timeout takes four seconds.
    /// </summary>
    public int MigrationRetries { get; init; } = 15;

    /// <summary>Upgrades a database of an older minor version. Without it, such a database is refused.</summary>
    internal Upgrader? Upgrader { get; init; }

    /// <summary>The first two numbers of this program's version. Only tests change it.</summary>
    internal Version MinorVersion { get; init; } =
        Version.Parse(typeof(PostgresOptions).Assembly.GetName().Version!.ToString(fieldCount: 2));

    /// <summary>Cancels the startup retries when the process is stopping.</summary>
    public CancellationToken StoppingToken { get; init; }

    /// <summary>
    /// Called when the database was replaced, rolled back or taken by another cluster. The callback must stop the
    /// process.
    /// </summary>
    public Action? OnReplaced { get; init; }

    /// <summary>Identifies a silo's cluster, and excludes the silos of any other. Null in other processes.</summary>
    public string? Cluster { get; init; }

    /// <summary>The lock for <see cref="Cluster"/>, which every connection takes.</summary>
    internal ClusterLock? ClusterLock { get; init; }
}
