using Microsoft.Extensions.DependencyInjection.Extensions;
using Npgsql;

namespace Actors.ApiKit.Simulation;

/// <summary>
/// Where one history stores its data: SQLite in the data folder, or a new database on the PostgreSQL server whose
/// connection string is in <c>SIMULATION_POSTGRES</c>.
/// </summary>
internal sealed class SimulatedDatabase : IAsyncDisposable
{
    private static readonly string? s_server = Environment.GetEnvironmentVariable("SIMULATION_POSTGRES");

    private readonly string _name = $"history_{Guid.NewGuid():N}";

    public static bool IsPostgres => !string.IsNullOrEmpty(s_server);

    /// <summary>Null for SQLite.</summary>
    public string? ConnectionString => IsPostgres ? $"{s_server};Database={_name}" : null;

    /// <summary>
    /// Replaces the database of a host that has its own silo. With a connection string, the API would only be the
    /// client of a cluster, whose silos the clock cannot settle.
    /// </summary>
    public void AddTo(IServiceCollection services)
    {
        if (ConnectionString is null)
        {
            return;
        }

        Type[] replaced = [typeof(PostgresDatabase), typeof(OrleansDatabase), typeof(Tables), typeof(StorageScrubber)];
        var postgres = new ServiceCollection().AddPostgresStorage(
            ConnectionString,
            services.GetSettings<DataOptions>().FullPath,
            canUpgrade: true
        );
        foreach (var service in postgres.Where(service => replaced.Contains(service.ServiceType)))
        {
            services.Replace(service);
        }
    }

    public Task CreateAsync() => ExecuteAsync($"CREATE DATABASE {_name}");

    public async ValueTask DisposeAsync() => await ExecuteAsync($"DROP DATABASE IF EXISTS {_name} WITH (FORCE)");

    private static async Task ExecuteAsync(string sql)
    {
        if (IsPostgres)
        {
            await using var server = NpgsqlDataSource.Create(s_server!);
            await using var command = server.CreateCommand(sql);
            await command.ExecuteNonQueryAsync();
        }
    }
}
