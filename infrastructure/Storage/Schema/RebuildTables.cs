using System.Data.Common;
using Actors.Organisations;
using Dapper;
using Npgsql;

namespace Actors.Storage;

/// <summary>The database during a <see cref="Rebuild"/>, before <see cref="Tables"/> can be used.</summary>
public sealed class RebuildTables
{
    private readonly DbConnection _connection;
    private readonly PublicOptions _organisation;

    static RebuildTables() => ColumnTypes.Register();

    internal RebuildTables(DbConnection connection, EffectiveSettings? settings = null)
    {
        _connection = connection;
        Settings = settings;
        var entered = new Lazy<string?>(ReadEnteredTimeZone);
        _organisation = new PublicOptions
        {
            TimeZone = settings?.FindConfigured("Public:TimeZone"),
            GetEnteredTimeZone = () => entered.Value,
        };
        Totals = new Totals(JsonRowsSql, _organisation);
    }

    public Totals Totals { get; }

    /// <inheritdoc cref="Upgrader.Settings"/>
    public EffectiveSettings? Settings { get; }

    /// <summary>The organisation's time zone.</summary>
    public TimeZoneInfo Zone => _organisation.Zone;

    /// <inheritdoc cref="Tables.JsonRowsSql"/>
    public string JsonRowsSql(string parameter, string columns) =>
        _connection is NpgsqlConnection
            ? PostgresTables.BuildJsonRowsSql(parameter, columns)
            : SqliteTables.BuildJsonRowsSql(parameter, columns);

    public Task ExecuteAsync(params IEnumerable<SqlStatement> statements)
    {
        var (sql, parameters) = SqlStatement.Join(statements);
        return sql.Length == 0 ? Task.CompletedTask : ExecuteAsync(sql, parameters);
    }

    /// <summary>Returns the rows of a query, mapped as <see cref="Tables"/> describes.</summary>
    public Task<ImmutableArray<T>> ListAsync<T>(string sql, object parameters) =>
        _connection.QueryRowsAsync<T>(sql, parameters, CancellationToken.None);

    public Task ExecuteAsync(string sql, object parameters) =>
        _connection.ExecuteAsync(sql, parameters, commandTimeout: 0);

    /// <summary>Updates existing rows with one statement, and skips those that already have the values.</summary>
    /// <param name="key">The column that identifies a row, with its type, such as <c>id uuid</c>.</param>
    /// <param name="columns">The columns to set, as for <see cref="Tables.JsonRowsSql"/>.</param>
    public Task UpdateAsync<T>(string table, string key, string columns, IEnumerable<T> rows)
    {
        var keyName = Tables.GetColumnNames(key);
        var names = Tables.GetColumnNames(columns).Split(", ");
        var items = JsonRowsSql("@rows", $"{key}, {columns}");
        var assignments = string.Join(", ", names.Select(name => $"{name} = item.{name}"));
        var differs = string.Join(" OR ", names.Select(name => $"{table}.{name} IS DISTINCT FROM item.{name}"));
        return _connection.ExecuteAsync(
            $"UPDATE {table} SET {assignments} FROM {items} WHERE {table}.{keyName} = item.{keyName} AND ({differs})",
            new { rows = ColumnTypes.ToJson(rows) }
        );
    }

    private string? ReadEnteredTimeZone()
    {
        var details = _connection.QuerySingleOrDefault<byte[]>(
            "SELECT value FROM organisation_setting WHERE name = @name",
            new { name = OrganisationStore.DetailsRow }
        );
        return details is null ? null : JsonSerializer.Deserialize<OrganisationDetails>(details)!.TimeZone;
    }
}
