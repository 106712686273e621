using Actors.Jobs;

namespace Actors.Operations;

/// <summary>The status of an API process or silo, as reported in its latest heartbeat.</summary>
/// <param name="Name">The machine name and the process id.</param>
/// <param name="SeenAt">When the heartbeat was created, by the clock of that process.</param>
/// <param name="FreeBytes">The free space on the disk of the data folder, or null if there is no data folder.</param>
/// <param name="ClockAheadSeconds">
/// How many seconds the process's clock is ahead of the database's clock. Negative if it is behind.
/// </param>
public sealed record ProcessInfo(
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

    /// <summary>The version of .NET on which the process runs, or null if it did not report one.</summary>
    public string? RuntimeVersion { get; init; }

    /// <summary>The problems of the process's background jobs, or null if there are none.</summary>
    public IReadOnlyList<JobProblem>? JobProblems { get; init; }

    /// <summary>The routes and other operations whose requests keep failing, or null if there are none.</summary>
    public IReadOnlyList<string>? FailingRequests { get; init; }

    /// <summary>The slow requests that are going on or have just ended, or null.</summary>
    public Slowness? Slowness { get; init; }

    /// <summary>Returns whether the process has missed four heartbeats.</summary>
    public bool HasMissedHeartbeatsAt(DateTimeOffset now) => now - SeenAt > 4 * HeartbeatInterval;

    /// <summary>
    /// Returns whether this process is a restart of <paramref name="other"/>. Both must have the same role, machine and
    /// data folder. The other process must have missed two heartbeats, and sent none since this one started.
    /// </summary>
    public bool IsRestartOf(ProcessInfo other) =>
        (Role, Machine, DataPath) == (other.Role, other.Machine, other.DataPath)
        && other.SeenAt < StartedAt
        && SeenAt - other.SeenAt > 2 * HeartbeatInterval;
}
