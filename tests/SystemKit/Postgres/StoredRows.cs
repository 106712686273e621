using Npgsql;

namespace Actors.SystemKit;

/// <summary>Runs SQL queries directly on a PostgreSQL database, without going through the product's code.</summary>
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
