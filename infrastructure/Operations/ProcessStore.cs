namespace Actors.Operations;

/// <summary>
/// Stores the heartbeat of each process in a cluster. The Orleans membership table cannot be used for this, because it
/// omits API processes, disk usage and settings.
/// </summary>
public sealed class ProcessStore(Tables tables)
{
    /// <returns>The time of the PostgreSQL server during the write, or null on SQLite.</returns>
    public async Task<DateTimeOffset?> WriteAsync(
        ProcessInfo process,
        IEnumerable<SettingInfo> settings,
        CancellationToken cancellationToken
    )
    {
        var returning = tables.IsPostgres ? "CAST(extract(epoch FROM clock_timestamp()) * 1000000 AS bigint)" : "0";
        var microseconds = await tables.WriteAsync<long>(
            $"""
            INSERT INTO cluster_process (name, seen_at, info, settings) VALUES (@Name, @SeenAt, @info, @settings)
            ON CONFLICT (name) DO UPDATE
            SET seen_at = excluded.seen_at, info = excluded.info, settings = excluded.settings
            RETURNING {returning}
            """,
            new
            {
                process.Name,
                process.SeenAt,
                info = ColumnTypes.ToJson(process),
                settings = ColumnTypes.ToJson(settings),
            },
            cancellationToken
        );
        return tables.IsPostgres ? LogPositionCounter.GetTimeAt(microseconds[0]) : null;
    }

    public async Task<IReadOnlyList<ProcessInfo>> ListAsync(CancellationToken cancellationToken) =>
        await tables.ListAsync(
            "SELECT info FROM cluster_process ORDER BY seen_at DESC LIMIT 200",
            parameters: null,
            (string info) => ColumnTypes.FromJson<ProcessInfo>(info),
            cancellationToken
        );

    public ValueTask<SettingInfo[]?> ReadSettingsAsync(string name, CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT settings FROM cluster_process WHERE name = @name",
            new { name = ColumnText.Truncate(name) },
            (string settings) => ColumnTypes.FromJson<SettingInfo[]>(settings),
            cancellationToken
        );

    /// <summary>Returns the settings of each process, by its name.</summary>
    public async Task<IReadOnlyDictionary<string, SettingInfo[]>> ListSettingsAsync(CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<SettingsRow>(
            "SELECT name, settings FROM cluster_process ORDER BY seen_at DESC LIMIT 200",
            parameters: null,
            cancellationToken
        );
        return rows.ToDictionary(
            row => row.Name,
            row => ColumnTypes.FromJson<SettingInfo[]>(row.Settings),
            StringComparer.Ordinal
        );
    }

    public async Task<bool> DeleteAsync(string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM cluster_process WHERE name = @name",
            new { name = ColumnText.Truncate(name) },
            cancellationToken
        ) > 0;

    private sealed record SettingsRow(string Name, string Settings);
}
