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

    public string[] Settings => IsPostgres ? [$"--ConnectionStrings:Actors={ConnectionString}"] : [];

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
