namespace Actors.Operations;

/// <summary>What the processes of a cluster say of themselves. Orleans' own list has only silos, and not their disks or settings.</summary>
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
            ON CONFLICT (name) DO UPDATE SET seen_at = excluded.seen_at, info = excluded.info, settings = excluded.settings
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
            new { name = ColumnText.Cut(name) },
            row => row.Json<SettingInfo[]>(0),
            cancellationToken
        );

    /// <summary>The clock of the shared database's machine.</summary>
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
            new { name = ColumnText.Cut(name) },
            cancellationToken
        ) > 0;
}

/// <summary>A process, as it last described itself.</summary>
/// <param name="Name">Its machine and its process id.</param>
/// <param name="FreeBytes">On the disk of its data folder; null when it has none.</param>
/// <param name="ClockAheadSeconds">How far its clock is ahead of the shared database's at least; negative when it is behind.</param>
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
    /// <summary>How often a process of a cluster describes itself.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    public static string OwnName { get; } = $"{Environment.MachineName}-{Environment.ProcessId}";

    /// <summary>The problems of its queues and periodic jobs; null if there are none.</summary>
    public IReadOnlyList<JobProblem>? JobProblems { get; init; }

    public bool IsSilentAt(DateTimeOffset now) => now - SeenAt > 4 * Interval;

    /// <summary>Whether this one was started in the place of another, which has not been heard since.</summary>
    public bool Replaces(ProcessInfo other) =>
        (Role, Machine, DataPath) == (other.Role, other.Machine, other.DataPath)
        && other.SeenAt < StartedAt
        && SeenAt - other.SeenAt > 2 * Interval;
}

/// <summary>What a process does. Numbers are stored: never renumber.</summary>
internal enum ProcessRole
{
    /// <summary>Api and silo in one.</summary>
    Standalone = 0,
    Api = 1,
    Silo = 2,
}
