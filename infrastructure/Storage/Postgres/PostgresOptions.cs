namespace Actors.Storage;

/// <summary>Options for a PostgreSQL connection pool.</summary>
public sealed record PostgresOptions
{
    /// <summary>An Npgsql connection string, such as <c>Host=…;Database=…;Username=…</c>.</summary>
    public required string ConnectionString { get; init; }

    public int MaxConnections { get; init; } = 8;

    public int WriteBufferBytes { get; init; } = 8 << 10;

    public int CommandTimeoutSeconds { get; init; } = 15;

    public int ConnectTimeoutSeconds { get; init; } = 5;

    /// <summary>
    /// How long to retry at startup while the database is unreachable. The application and the database are often
    /// started together.
    /// </summary>
    public TimeSpan StartupTimeout { get; init; }

    /// <summary>Cancels the startup retries when the process is stopping.</summary>
    public CancellationToken StoppingToken { get; init; }

    /// <summary>Called when the database was replaced or rolled back. The callback must stop the process.</summary>
    public Action? OnReplaced { get; init; }
}
