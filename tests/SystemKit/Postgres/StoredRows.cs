using Npgsql;

namespace Actors.SystemKit;

/// <summary>Reads PostgreSQL directly, bypassing the product.</summary>
public static class StoredRows
{
    /// <summary>Runs a query that returns one count.</summary>
    public static async Task<long> CountAsync(string connectionString, string sql, CancellationToken cancellationToken)
    {
        await using var source = NpgsqlDataSource.Create(connectionString);
        await using var command = source.CreateCommand(sql);
        return (long)(await command.ExecuteScalarAsync(cancellationToken))!;
    }
}
