namespace Actors.Operations;

/// <summary>
/// Stores the heartbeat of each process in a cluster. The Orleans membership table is not enough, because it lists only
/// silos and has no disk usage or settings.
/// </summary>
internal sealed class ProcessStore(Tables tables)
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
                info = ColumnTypes.Json(process),
                settings = ColumnTypes.Json(settings),
            },
            cancellationToken
        );

    public async Task<IReadOnlyList<ProcessInfo>> ListAsync(CancellationToken cancellationToken) =>
        await tables.ListAsync(
            "SELECT info FROM cluster_process ORDER BY seen_at DESC LIMIT 200",
            parameters: null,
            row => row.Json<ProcessInfo>(0),
            cancellationToken
        );

    public ValueTask<SettingInfo[]?> ReadSettingsAsync(string name, CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT settings FROM cluster_process WHERE name = @name",
            new { name = ColumnText.Truncate(name) },
            row => row.Json<SettingInfo[]>(0),
            cancellationToken
        );

    /// <summary>Returns the current time of the PostgreSQL server.</summary>
    public ValueTask<DateTimeOffset> ReadClockAsync(CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT clock_timestamp()",
            parameters: null,
            row => row.GetFieldValue<DateTimeOffset>(0),
            cancellationToken
        );

    public async Task<bool> DeleteAsync(string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM cluster_process WHERE name = @name",
            new { name = ColumnText.Truncate(name) },
            cancellationToken
        ) > 0;
}

/// <summary>The latest heartbeat of a process.</summary>
/// <param name="Name">The machine name and the process id.</param>
/// <param name="SeenAt">When the heartbeat was created, by the clock of that process.</param>
/// <param name="FreeBytes">The free space on the disk of the data folder, or null if there is no data folder.</param>
/// <param name="ClockAheadSeconds">
/// A lower bound of the clock skew against the shared database. Positive if the process is ahead, negative if it is
/// behind.
/// </param>
internal sealed record ProcessInfo(
    string Name,
    ProcessRole Role,
    string Machine,
    string DataPath,
    string Version,
    DateTimeOffset StartedAt,
    DateTimeOffset SeenAt,
    long MemoryBytes,
    long? FreeBytes,
    bool SendsMail,
    double ClockAheadSeconds = 0
)
{
    /// <summary>The interval between heartbeats.</summary>
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(10);

    /// <summary>The name of the current process.</summary>
    public static string CurrentName { get; } = $"{Environment.MachineName}-{Environment.ProcessId}";

    /// <summary>The problems of the process's queues and periodic jobs, or null if there are none.</summary>
    public IReadOnlyList<JobProblem>? JobProblems { get; init; }

    /// <summary>Returns whether the process has missed four heartbeats.</summary>
    public bool IsSilentAt(DateTimeOffset now) => now - SeenAt > 4 * HeartbeatInterval;

    /// <summary>Returns whether this process is a restart of another one that has sent no heartbeat since.</summary>
    public bool Replaces(ProcessInfo other) =>
        (Role, Machine, DataPath) == (other.Role, other.Machine, other.DataPath)
        && other.SeenAt < StartedAt
        && SeenAt - other.SeenAt > 2 * HeartbeatInterval;
}

/// <summary>The role of a process. The numbers are stored: never renumber them.</summary>
internal enum ProcessRole
{
    /// <summary>The API and the silo run in one process.</summary>
    Standalone = 0,
    Api = 1,
    Silo = 2,
}
