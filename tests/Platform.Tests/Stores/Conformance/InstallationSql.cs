using System.Data.Common;
using Dapper;
using Npgsql;

namespace Actors.Platform.Tests.Stores;

/// <summary>Runs SQL directly on an installation's database. On SQLite, a statement can use both files.</summary>
internal static class InstallationSql
{
    public static DbConnection Connect(this Installation installation) =>
        installation.Database is null
            ? installation.ConnectToSqlite()
            : new NpgsqlConnection($"{installation.Database};Pooling=false");

    /// <summary>Returns the texts that a query selects, sorted.</summary>
    public static List<string> Query(this Installation installation, string sql)
    {
        using var connection = installation.Connect();
        return [.. connection.Query<string>(sql).Order(StringComparer.Ordinal)];
    }

    public static void AssertSameSchemaAs(this Installation installation, Installation other)
    {
        var actual = DescribeSchema(installation);
        var expected = DescribeSchema(other);
        var differences = actual.Except(expected).Select(line => $"extra: {line}").ToList();
        differences.AddRange(expected.Except(actual).Select(line => $"missing: {line}"));
        Assert.True(differences.Count == 0, string.Join('\n', differences));
    }

    public static void Execute(this Installation installation, string sql, object? parameters = null)
    {
        using var connection = installation.Connect();
        connection.Execute(sql, parameters);
    }

    /// <summary>Returns a line for each column, index and other object. The order of columns does not matter.</summary>
    private static List<string> DescribeSchema(Installation installation) =>
        installation
            .Query(
                installation.Database is null
                    ? """
                    WITH own AS (SELECT * FROM pragma_table_list WHERE schema <> 'temp' AND name NOT LIKE 'sqlite%')
                    SELECT concat_ws(' ', t.schema, t.name, t.wr, c.name, lower(c.type), c."notnull", c.dflt_value, c.pk)
                    FROM own t, pragma_table_info(t.name, t.schema) c
                    UNION ALL SELECT concat_ws(' ', t.name, i.origin, c.seqno, c.name)
                    FROM own t, pragma_index_list(t.name, t.schema) i, pragma_index_info(i.name, t.schema) c
                    WHERE i.origin <> 'c'
                    UNION ALL SELECT sql FROM sqlite_schema WHERE type <> 'table' AND sql IS NOT NULL
                    UNION ALL SELECT QueryText FROM OrleansQuery
                    """
                    : """
                    SELECT concat_ws(' ', table_schema, table_name, column_name, data_type, collation_name, is_nullable,
                      column_default, is_identity)
                    FROM information_schema.columns WHERE table_schema NOT IN ('pg_catalog', 'information_schema')
                    UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
                    UNION ALL SELECT 'sequence ' || sequencename FROM pg_sequences
                    UNION ALL SELECT 'function ' || proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace
                    UNION ALL SELECT QueryText FROM OrleansQuery
                    """
            )
            .ConvertAll(line => string.Join(' ', line.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)));
}
