namespace Actors.Migrations;

/// <summary>
/// The table that lists the applied steps. That of <c>state.db</c> has only the last. Every release refuses a
/// database whose journal has an entry that it does not know.
/// </summary>
public static class Journal
{
    /// <summary>On SQLite, the releases up to 2.3 find it only with these capitals.</summary>
    private const string TableName = "SchemaVersions";

    /// <summary>Records that a new database, which has today's tables, needs no step.</summary>
    public static void MarkAsCurrent(DbConnection connection) =>
        Replace(new Database(connection), TableName, Chain.Steps.Select(step => step.Id));

    /// <summary>Records that a new <c>state.db</c> belongs to today's tables.</summary>
    public static void MarkStateAsCurrent(DbConnection connection) =>
        Replace(new Database(connection), TableName, [Chain.Steps[^1].Id]);

    internal static HashSet<string> Read(Database database) =>
        database.HasTable(TableName)
            ? [.. database.Query($"SELECT scriptname FROM {TableName}").Select(row => row.Get<string>("scriptname"))]
            : [];

    /// <summary>Replaces the journal, and on SQLite that of the attached state file too.</summary>
    internal static void Write(Database database, IEnumerable<string> entries, string stateEntry)
    {
        if (database.IsPostgres)
        {
            Replace(database, TableName, entries);
            return;
        }

        Replace(database, $"main.{TableName}", entries);
        Replace(database, $"orleans.{TableName}", [stateEntry]);
    }

    private static void Replace(Database database, string table, IEnumerable<string> entries)
    {
        database.Execute(
            $"""
            DROP TABLE IF EXISTS {table};
            CREATE TABLE {table} (scriptname text NOT NULL, applied text)
            """
        );
        database.Insert(table, "scriptname", entries.Select(entry => new object[] { entry }));
    }
}
