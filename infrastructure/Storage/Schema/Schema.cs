using System.Data.Common;
using System.Reflection;
using Actors.Migrations;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>Creates today's tables in a new database. <see cref="Upgrader"/> brings an older one to them.</summary>
internal static class Schema
{
    /// <summary>
    /// "Acts" in ASCII. It is the SQLite <c>application_id</c> and the key of the PostgreSQL advisory lock that is held
    /// while the tables are created or upgraded.
    /// </summary>
    public const long ApplicationId = 0x41637473;

    /// <summary>The tables that all modules share.</summary>
    public static ModuleSchema Platform { get; } = new("platform", typeof(Schema).Assembly);

    /// <summary>Creates the tables of the platform and the modules, and on PostgreSQL those of the cluster too.</summary>
    /// <param name="connection">A connection with an open transaction.</param>
    public static void CreateTables(DbConnection connection, IReadOnlyList<ModuleSchema> modules)
    {
        if (connection is NpgsqlConnection)
        {
            RunScript(connection, Platform.Assembly, "cluster.postgres");
            RunScript(connection, Platform.Assembly, "orleans.postgres");
        }

        foreach (var module in modules.Prepend(Platform))
        {
            RunScript(connection, module.Assembly, module.Name);
        }

        Journal.MarkAsCurrent(connection);
    }

    /// <summary>Creates the tables of the SQLite file with grain state and reminders.</summary>
    /// <param name="connection">A connection with an open transaction.</param>
    public static void CreateStateTables(DbConnection connection)
    {
        RunScript(connection, Platform.Assembly, "orleans.sqlite");
        Journal.MarkStateAsCurrent(connection);
    }

    public static bool HasTable(DbConnection connection, string table) =>
        connection.ExecuteScalar<bool>(
            connection is NpgsqlConnection
                ? "SELECT to_regclass(@table) IS NOT NULL"
                : "SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = @table COLLATE NOCASE)",
            new { table }
        );

    private static void RunScript(DbConnection connection, Assembly assembly, string name)
    {
        using var script = new StreamReader(
            assembly.GetManifestResourceStream($"schema/{name}.sql")
                ?? throw new InvalidOperationException($"{assembly.GetName().Name} embeds no script {name}.sql.")
        );
        connection.Execute(Placeholders.Expand(script.ReadToEnd(), connection is NpgsqlConnection), commandTimeout: 0);
    }
}
