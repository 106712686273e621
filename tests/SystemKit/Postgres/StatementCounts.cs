using Npgsql;

namespace Actors.SystemKit;

/// <summary>What a PostgreSQL database has executed so far, according to <c>pg_stat_statements</c>.</summary>
/// <param name="Statements">The number of statements.</param>
/// <param name="Rows">The number of rows that they returned or changed.</param>
public sealed record StatementCounts(long Statements, long Rows)
{
    /// <summary>The option for <see cref="PostgresServer.StartAsync"/> that enables the counting.</summary>
    public const string ServerOption = "-c shared_preload_libraries=pg_stat_statements";

    /// <summary>Reads the counts of a database. The statements that read them are not counted.</summary>
    /// <param name="pattern">A regular expression that limits the counts to the statements that contain a match.</param>
    public static async Task<StatementCounts> ReadAsync(
        string database,
        string pattern,
        CancellationToken cancellationToken
    )
    {
        await using var connection = new NpgsqlConnection(database + ";Pooling=false");
        await connection.OpenAsync(cancellationToken);
        await using var command = new NpgsqlCommand(
            """
            CREATE EXTENSION IF NOT EXISTS pg_stat_statements;
            SELECT ARRAY[coalesce(sum(calls), 0), coalesce(sum(rows), 0)]::bigint[] FROM pg_stat_statements
            WHERE dbid = (SELECT oid FROM pg_database WHERE datname = current_database())
              AND query ~ @pattern AND query !~ 'pg_stat_statements'
            """,
            connection
        );
        command.Parameters.AddWithValue("pattern", pattern);
        var counts = (long[])(await command.ExecuteScalarAsync(cancellationToken))!;
        return new StatementCounts(counts[0], counts[1]);
    }

    /// <summary>Returns the counts since an earlier reading.</summary>
    public StatementCounts Since(StatementCounts earlier) => new(Statements - earlier.Statements, Rows - earlier.Rows);
}
