namespace Actors.Meetings;

/// <summary>Stores the BigBlueButton servers that were added at run time.</summary>
public sealed class BbbServerStore(Tables tables)
{
    public ValueTask<ImmutableArray<RuntimeBbbServer>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            "SELECT name, pool, settings FROM bbb_server ORDER BY name",
            parameters: null,
            (ServerRow row) =>
                new RuntimeBbbServer(row.Name, row.Pool, ColumnTypes.FromJson<BbbServerOptions>(row.Settings)),
            cancellationToken
        );

    /// <summary>
    /// Adds a server. Returns true if it was added or an identical server exists. Returns false if the name is already
    /// used by a server with different values.
    /// </summary>
    public Task<bool> AddAsync(RuntimeBbbServer server, CancellationToken cancellationToken) =>
        WriteAsync(
            """
            INSERT INTO bbb_server (name, pool, settings) VALUES (@Name, @Pool, @settings)
            ON CONFLICT (name) DO UPDATE SET pool = excluded.pool
            WHERE bbb_server.settings = excluded.settings AND bbb_server.pool IS NOT DISTINCT FROM excluded.pool
            """,
            server,
            cancellationToken
        );

    public Task<bool> UpdateAsync(RuntimeBbbServer server, CancellationToken cancellationToken) =>
        WriteAsync(
            "UPDATE bbb_server SET pool = @Pool, settings = @settings WHERE name = @Name",
            server,
            cancellationToken
        );

    public async Task<bool> RemoveAsync(string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM bbb_server WHERE name = @name", new { name }, cancellationToken) == 1;

    private async Task<bool> WriteAsync(string sql, RuntimeBbbServer server, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            sql,
            new
            {
                server.Name,
                server.Pool,
                settings = ColumnTypes.ToJson(server.Settings),
            },
            cancellationToken
        ) == 1;

    private sealed record ServerRow(string Name, string? Pool, string Settings);
}
