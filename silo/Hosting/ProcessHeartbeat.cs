using Actors.Mail;
using Actors.Operations;
using Actors.Silo.Telemetry;

namespace Actors.Silo.Hosting;

/// <summary>Describes this process. In a cluster it keeps its row in the database up to date, and deletes it when it is stopped.</summary>
internal sealed partial class ProcessHeartbeat(
    ProcessRole role,
    ProcessStore store,
    SettingsInForce settings,
    DataOptions data,
    MailOptions mail,
    SkippedItems skipped,
    IServiceProvider container,
    TimeProvider time,
    ILogger<ProcessHeartbeat> log
) : PeriodicService(ProcessInfo.Interval, time, log, first: TimeSpan.FromMilliseconds(100))
{
    private static readonly TimeSpan s_keepSilent = TimeSpan.FromDays(7);
    private DateTimeOffset _startedAt;
    private double _clockAheadSeconds;

    public static void Add(IServiceCollection services, ProcessRole role) =>
        services
            .AddSingleton(provider => ActivatorUtilities.CreateInstance<ProcessHeartbeat>(provider, role))
            .AddHostedService(provider => provider.GetRequiredService<ProcessHeartbeat>());

    public ProcessInfo Describe() =>
        new(
            ProcessInfo.OwnName,
            role,
            Environment.MachineName,
            data.FullPath,
            ProgramVersion.Text,
            _startedAt,
            Time.GetUtcNow(),
            Environment.WorkingSet,
            Directory.Exists(data.FullPath) ? new DriveInfo(data.FullPath).AvailableFreeSpace : null,
            role is not ProcessRole.Api && mail.Sends,
            _clockAheadSeconds
        )
        {
            JobProblems = FindJobProblems(),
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
            await LeaveAsync(cancellationToken).WaitAsync(TimeSpan.FromSeconds(2), Time, CancellationToken.None);
        }
        catch (Exception failure)
            when (failure is IOException or TimeoutException or OperationCanceledException or ObjectDisposedException)
        {
            LogNotDeleted(Log, failure.Message);
        }
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        // the database read its clock between ours, so a slow answer is not taken for a wrong clock
        var (before, database, after) = (
            Time.GetUtcNow(),
            await store.ReadClockAsync(cancellationToken),
            Time.GetUtcNow()
        );
        _clockAheadSeconds =
            database < before ? (before - database).TotalSeconds : Math.Min(0, (after - database).TotalSeconds);
        var self = Describe();
        await store.WriteAsync(self, settings.All, cancellationToken);
        foreach (
            var gone in (await store.ListAsync(cancellationToken)).Where(other =>
                self.Replaces(other) || self.SeenAt - other.SeenAt > s_keepSilent
            )
        )
        {
            await store.DeleteAsync(gone.Name, cancellationToken);
        }
    }

    private List<JobProblem>? FindJobProblems()
    {
        // Resolved here because this class is one of the hosted services.
        var jobs = container.GetServices<IHostedService>().OfType<PeriodicService>();
        var problems = jobs.Select(job => job.CurrentProblem).OfType<JobProblem>().Concat(skipped.Problems).ToList();
        return problems.Count > 0 ? problems : null;
    }

    private async Task LeaveAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        // a process that ends by a failure stays in the list
        if (ExecuteTask is not null && Environment.ExitCode == Exit.Done)
        {
            await store.DeleteAsync(ProcessInfo.OwnName, cancellationToken);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The status page will show this process as silent: {Reason}"
    )]
    private static partial void LogNotDeleted(ILogger logger, string reason);
}
