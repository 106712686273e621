using Actors.Jobs;
using Actors.Mail;
using Actors.Operations;
using Actors.Silo.Telemetry;

namespace Actors.Silo.Hosting;

/// <summary>
/// Reports the status of this process. In a cluster, it periodically updates the process's row in the database and
/// deletes the row on a clean shutdown.
/// </summary>
public sealed partial class ProcessHeartbeat(
    ProcessRole role,
    ProcessStore store,
    EffectiveSettings settings,
    DataOptions data,
    MailServerProvider mailServer,
    SkippedItemTracker skipped,
    RequestFailures requests,
    SlownessTracker slowness,
    IServiceProvider container,
    TimeProvider time,
    ILogger<ProcessHeartbeat> logger
) : PeriodicService(ProcessInfo.HeartbeatInterval, time, logger, initialDelay: TimeSpan.FromMilliseconds(100))
{
    /// <summary>A predecessor is recognised during the first heartbeats. Other rows take days to expire.</summary>
    private const int InitialCleanUps = 6;
    private const int HeartbeatsPerCleanUp = 60;

    private static readonly TimeSpan s_staleRetention = TimeSpan.FromDays(7);
    private DateTimeOffset _startedAt;
    private double _clockAheadSeconds;
    private long _heartbeatCount;

    protected override bool IgnoresRestoreGate => true;

    public static void Register(IServiceCollection services, ProcessRole role) =>
        services
            .AddSingleton<RequestFailures>()
            .AddSingleton<SlownessTracker>()
            .AddSingleton(provider => ActivatorUtilities.CreateInstance<ProcessHeartbeat>(provider, role))
            .AddHostedService(provider => provider.GetRequiredService<ProcessHeartbeat>());

    public ProcessInfo GetProcessInfo() =>
        new(
            ProcessInfo.CurrentName,
            role,
            Environment.MachineName,
            data.FullPath,
            ProgramVersion.Text,
            _startedAt,
            Time.GetUtcNow(),
            Environment.WorkingSet,
            Directory.Exists(data.FullPath) ? new DriveInfo(data.FullPath).AvailableFreeSpace : null,
            role is not ProcessRole.Api && mailServer.Current.IsSendingEnabled,
            _clockAheadSeconds
        )
        {
            RuntimeVersion = DotNetRuntime.Current.ToString(),
            JobProblems = FindJobProblems(),
            FailingRequests = requests.ListFailing() is { Count: > 0 } failing ? failing : null,
            Slowness = slowness.Current,
        };

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        _startedAt = Time.GetUtcNow();
        return role is ProcessRole.Standalone ? Task.CompletedTask : base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        try
        {
            await DeregisterAsync(cancellationToken).WaitAsync(TimeSpan.FromSeconds(2), Time, CancellationToken.None);
        }
        catch (Exception exception)
            when (exception is IOException or TimeoutException or OperationCanceledException or ObjectDisposedException)
        {
            LogNotDeleted(Logger, exception.Message);
        }
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var reportedSkew = _clockAheadSeconds;
        await WriteAsync(cancellationToken);
        if (Math.Abs(_clockAheadSeconds - reportedSkew) >= 1)
        {
            // The row has the skew that the previous heartbeat measured.
            await WriteAsync(cancellationToken);
        }

        _heartbeatCount++;
        if (_heartbeatCount <= InitialCleanUps || _heartbeatCount % HeartbeatsPerCleanUp == 0)
        {
            await DeleteStaleProcessesAsync(cancellationToken);
        }
    }

    private async Task WriteAsync(CancellationToken cancellationToken)
    {
        // Measure the clock skew. The database reads its clock at some point between "before" and "after". If its time
        // lies in that range, assume no skew, so that a slow response does not look like a clock error.
        var before = Time.GetUtcNow();
        var database = await store.WriteAsync(GetProcessInfo(), settings.All, cancellationToken) ?? before;
        var after = Time.GetUtcNow();
        _clockAheadSeconds =
            database < before ? (before - database).TotalSeconds : Math.Min(0, (after - database).TotalSeconds);
    }

    private async Task DeleteStaleProcessesAsync(CancellationToken cancellationToken)
    {
        var self = GetProcessInfo();
        var processes = await store.ListAsync(cancellationToken);
        var stale = processes.Where(other => self.IsRestartOf(other) || self.SeenAt - other.SeenAt > s_staleRetention);
        foreach (var process in stale)
        {
            await store.DeleteAsync(process.Name, cancellationToken);
        }
    }

    private List<JobProblem>? FindJobProblems()
    {
        // Resolve the hosted services here. Constructor injection would be circular, because this class is one of them.
        var jobs = container.GetServices<IHostedService>().OfType<PeriodicService>();
        var problems = jobs.Select(job => job.CurrentProblem).OfType<JobProblem>().Concat(skipped.Problems).ToList();
        return problems.Count > 0 ? problems : null;
    }

    private async Task DeregisterAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        // Delete the heartbeat row only after a clean exit. After a failure, the status page should report the process
        // as missing.
        if (ExecuteTask is not null && Environment.ExitCode == Exit.Success)
        {
            await store.DeleteAsync(ProcessInfo.CurrentName, cancellationToken);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "This process could not deregister, so the status page will show it as silent: {Reason}"
    )]
    private static partial void LogNotDeleted(ILogger logger, string reason);
}
