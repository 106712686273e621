namespace Actors.Operations;

/// <summary>
/// Stores the heartbeat of each process in a cluster. The Orleans membership table cannot be used for this, because it
/// omits API processes, disk usage and settings.
/// </summary>
public sealed class ProcessStore(Tables tables)
{
    public async Task WriteAsync(
        ProcessInfo process,
        IEnumerable<SettingInfo> settings,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            INSERT INTO cluster_process (name, seen_at, info, settings) VALUES (@Name, @SeenAt, @info, @settings)
            ON CONFLICT (name) DO UPDATE
            SET seen_at = excluded.seen_at, info = excluded.info, settings = excluded.settings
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

    /// <summary>Returns the current time of the PostgreSQL server.</summary>
    public ValueTask<DateTimeOffset> ReadDatabaseTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT clock_timestamp()",
            parameters: null,
            (DateTime utcNow) => new DateTimeOffset(utcNow, TimeSpan.Zero),
            cancellationToken
        );

    public async Task<bool> DeleteAsync(string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM cluster_process WHERE name = @name",
            new { name = ColumnText.Truncate(name) },
            cancellationToken
        ) > 0;
}
