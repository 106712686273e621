namespace Actors.Meetings;

/// <summary>Stores the BigBlueButton servers that were added at run time.</summary>
public sealed class BbbServerStore(Tables tables, SecretCipher cipher)
{
    public static SecretColumn SettingsColumn { get; } = new("bbb_server", "name", "settings", "bbb-server");

    public ValueTask<ImmutableArray<RuntimeBbbServer>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            "SELECT name, pool, settings FROM bbb_server ORDER BY name",
            parameters: null,
            (ServerRow row) => ToServer(row),
            cancellationToken
        );

    /// <summary>
    /// Adds a server. Returns true if it was added or an identical server exists. Returns false if the name is already
    /// used by a server with different values.
    /// </summary>
    public async Task<bool> AddAsync(RuntimeBbbServer server, CancellationToken cancellationToken)
    {
        var isAdded = await WriteAsync(
            """
            INSERT INTO bbb_server (name, pool, settings) VALUES (@Name, @Pool, @settings)
            ON CONFLICT (name) DO NOTHING
            """,
            server,
            cancellationToken
        );
        if (isAdded)
        {
            return true;
        }

        // The database cannot compare the settings, because each encryption gives a different text.
        var json = ColumnTypes.ToJson(server);
        return (await ListAsync(cancellationToken)).Any(existing => ColumnTypes.ToJson(existing) == json);
    }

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
                settings = cipher.Protect(SettingsColumn.Purpose, ColumnTypes.ToJson(server.Settings)),
            },
            cancellationToken
        ) == 1;

    private RuntimeBbbServer ToServer(ServerRow row)
    {
        var json = cipher.Unprotect(SettingsColumn.Purpose, row.Settings);
        return new(row.Name, row.Pool, ColumnTypes.FromJson<BbbServerOptions>(json));
    }

    private sealed record ServerRow(string Name, string? Pool, string Settings);
}
