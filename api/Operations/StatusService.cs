using Actors.Silo.Hosting;

namespace Actors.Api.Operations;

/// <summary>Whether all is well. Grains and database are asked apart, each within a limit, so that the report comes without them too.</summary>
internal sealed partial class StatusService(
    IGrainFactory grains,
    ProcessHeartbeat self,
    ProcessStore processes,
    StatusStore store,
    RunStore runs,
    ReadinessChecks readiness,
    DataOptions data,
    AuditTrail audit,
    TimeProvider time,
    ILogger<StatusService> log
)
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);

    public async Task<StatusReport> GetStatusAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.ConsoleRead);
        return await ReadStatusAsync(cancellationToken);
    }

    /// <summary>The same for this process itself, which needs no scope.</summary>
    public async Task<StatusReport> ReadStatusAsync(CancellationToken cancellationToken)
    {
        var ping = TryAsync(_ => PingAsync(), otherwise: false, cancellationToken);
        var write = TryAsync(
            token => readiness.StorageProblemAsync(token).AsTask(),
            $"no answer within {s_patience.TotalSeconds} s",
            cancellationToken
        );
        var stored = TryAsync<StoredStatus?>(async token => await ReadAsync(token), otherwise: null, cancellationToken);
        return new StatusReport(
            time.GetUtcNow(),
            await ReadProcessesAsync(cancellationToken),
            await ping,
            await write,
            await stored
        );
    }

    /// <summary>This process first; it alone while the database does not answer.</summary>
    public async Task<IReadOnlyList<ProcessInfo>> ListProcessesAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.ConsoleRead);
        return await ReadProcessesAsync(cancellationToken);
    }

    private async Task<IReadOnlyList<ProcessInfo>> ReadProcessesAsync(CancellationToken cancellationToken)
    {
        var others = (await TryAsync(processes.ListAsync, [], cancellationToken)).Where(process =>
            process.Name != ProcessInfo.OwnName
        );
        return [self.Describe(), .. others.OrderBy(process => process.Role).ThenBy(process => process.Name)];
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
            if (
                (await runs.ListAsync(schedule, 2, cancellationToken)).FirstOrDefault(run => run.Ended is not null) is
                { Error: not null }
            )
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

    private async Task<T> TryAsync<T>(
        Func<CancellationToken, Task<T>> ask,
        T otherwise,
        CancellationToken cancellationToken
    )
    {
        using var asking = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            return await ask(asking.Token).WaitAsync(s_patience, time, cancellationToken);
        }
        // not only outages: a client that has never reached a silo throws other types
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            await asking.CancelAsync();
            LogNoAnswer(failure.Message);
            return otherwise;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A part of the status could not be read: {Reason}")]
    private partial void LogNoAnswer(string reason);
}

/// <summary>How the service stands.</summary>
/// <param name="Processes">The one that answers first.</param>
/// <param name="WriteProblem">Why the database takes no writes, or null.</param>
/// <param name="Stored">Null when the database cannot be read.</param>
internal sealed record StatusReport(
    DateTimeOffset At,
    IReadOnlyList<ProcessInfo> Processes,
    bool GrainsAnswer,
    string? WriteProblem,
    StoredStatus? Stored
)
{
    /// <summary>What is wrong with <c>processes</c>, <c>storage</c>, <c>queues</c> or <c>backup</c>, the worst first; empty when all is well.</summary>
    public IReadOnlyList<Finding> Findings => [.. StatusRules.Judge(this).OrderByDescending(finding => finding.Level)];
}

/// <summary>The part of the status that is read from the database.</summary>
/// <param name="FailedSchedules">Those whose last run failed.</param>
internal sealed record StoredStatus(
    long DatabaseBytes,
    QueueInfo Mail,
    QueueInfo Push,
    QueueInfo Webhooks,
    IReadOnlyList<string> FailedSchedules,
    BackupInfo? LastBackup
)
{
    /// <summary>Ticket emails that were ordered and have not entered the mail queue yet.</summary>
    public QueueInfo TicketMails { get; init; } = new(Waiting: 0, Retrying: 0, Overdue: 0, Failed: null);
}
