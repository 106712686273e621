using Actors.Silo.Hosting;

namespace Actors.Api.Operations;

/// <summary>
/// Builds the system status report. The grains and the database are queried separately, each with a timeout, so that a
/// report is available during an outage.
/// </summary>
internal sealed partial class StatusService(
    IGrainFactory grains,
    ProcessHeartbeat heartbeat,
    ProcessStore processes,
    StatusStore store,
    RunStore runs,
    ReadinessChecks readiness,
    DataOptions data,
    AuditTrail audit,
    TimeProvider time,
    ILogger<StatusService> logger
)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    public async Task<StatusReport> GetStatusAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.EnsureScope(Scopes.ConsoleRead);
        return await ReadStatusAsync(cancellationToken);
    }

    /// <summary>Returns the status without an authorization check, for use within this process.</summary>
    public async Task<StatusReport> ReadStatusAsync(CancellationToken cancellationToken)
    {
        var ping = TryAsync(_ => PingAsync(), fallback: false, cancellationToken);
        var write = TryAsync(
            token => readiness.CheckStorageAsync(token).AsTask(),
            $"no response within {s_timeout.TotalSeconds} s",
            cancellationToken
        );
        var stored = TryAsync<StoredStatus?>(async token => await ReadAsync(token), fallback: null, cancellationToken);
        return new StatusReport(
            time.GetUtcNow(),
            await ReadProcessesAsync(cancellationToken),
            await ping,
            await write,
            await stored
        );
    }

    /// <summary>
    /// Returns all processes, starting with this one. If the database is unavailable, returns only this one.
    /// </summary>
    public async Task<IReadOnlyList<ProcessInfo>> ListProcessesAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.EnsureScope(Scopes.ConsoleRead);
        return await ReadProcessesAsync(cancellationToken);
    }

    private async Task<IReadOnlyList<ProcessInfo>> ReadProcessesAsync(CancellationToken cancellationToken)
    {
        var all = await TryAsync(processes.ListAsync, [], cancellationToken);
        var others = all.Where(process => process.Name != ProcessInfo.CurrentName);
        return [heartbeat.Describe(), .. others.OrderBy(process => process.Role).ThenBy(process => process.Name)];
    }

    public Task<BackupInfo> RecordBackupAsync(Caller caller, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, "", () => store.RecordBackupAsync(caller.Name, cancellationToken));

    public Task ForgetProcessAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, name, () => processes.DeleteAsync(name, cancellationToken));

    private async Task<bool> PingAsync()
    {
        await grains.GetProbeGrain(Guid.Empty).PingAsync();
        return true;
    }

    private async Task<StoredStatus> ReadAsync(CancellationToken cancellationToken)
    {
        var failed = new List<string>();
        foreach (var schedule in PermitJobs.All)
        {
            // Read two runs, because the newest may still be in progress.
            var latestRuns = await runs.ListAsync(schedule, 2, cancellationToken);
            var lastFinished = latestRuns.FirstOrDefault(run => run.Ended is not null);
            if (lastFinished?.Error is not null)
            {
                failed.Add(schedule);
            }
        }

        return new StoredStatus(
            await store.ReadSizeAsync(data.FullPath, cancellationToken),
            await store.ReadMailAsync(cancellationToken),
            await store.ReadPushAsync(cancellationToken),
            await store.ReadWebhooksAsync(cancellationToken),
            failed,
            await store.ReadBackupAsync(cancellationToken)
        )
        {
            TicketMails = await store.ReadTicketMailAsync(cancellationToken),
        };
    }

    /// <summary>Runs a query with a timeout, and returns a fallback value if it fails or times out.</summary>
    private async Task<T> TryAsync<T>(
        Func<CancellationToken, Task<T>> query,
        T fallback,
        CancellationToken cancellationToken
    )
    {
        using var queryCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            return await query(queryCancellation.Token).WaitAsync(s_timeout, time, cancellationToken);
        }
        // Catch more than the usual outage exceptions: an Orleans client that has never connected throws other types.
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            await queryCancellation.CancelAsync();
            LogQueryFailed(exception.Message);
            return fallback;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A part of the status could not be read: {Reason}")]
    private partial void LogQueryFailed(string reason);
}

/// <summary>The health of the system.</summary>
/// <param name="Processes">The known processes, starting with the one that handled the request.</param>
/// <param name="GrainsAnswer">Whether a test call to a grain succeeded.</param>
/// <param name="WriteProblem">Why the database is not writable, or null if it is.</param>
/// <param name="Stored">The figures from the database, or null if it cannot be read.</param>
internal sealed record StatusReport(
    DateTimeOffset At,
    IReadOnlyList<ProcessInfo> Processes,
    bool GrainsAnswer,
    string? WriteProblem,
    StoredStatus? Stored
)
{
    /// <summary>
    /// The detected problems, most severe first, or an empty list if the system is healthy. The subject of each is
    /// <c>processes</c>, <c>storage</c>, <c>queues</c> or <c>backup</c>.
    /// </summary>
    public IReadOnlyList<Finding> Findings =>
        [.. StatusRules.Evaluate(this).OrderByDescending(finding => finding.Level)];
}

/// <summary>The part of the status that is read from the database.</summary>
/// <param name="FailedSchedules">The names of the schedules whose last run failed.</param>
internal sealed record StoredStatus(
    long DatabaseBytes,
    QueueInfo Mail,
    QueueInfo Push,
    QueueInfo Webhooks,
    IReadOnlyList<string> FailedSchedules,
    BackupInfo? LastBackup
)
{
    /// <summary>Ticket emails that were requested but have not entered the mail queue yet.</summary>
    public QueueInfo TicketMails { get; init; } = new(Waiting: 0, Retrying: 0, Overdue: 0, Failed: null);
}
