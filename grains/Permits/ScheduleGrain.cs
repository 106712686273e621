using Cronos;

namespace Actors.Permits;

/// <summary>
/// Runs a job when it is time. That a run is under way is written before it begins: of two activations one can write, and
/// a run that a process left behind is begun again by the next.
/// </summary>
internal sealed partial class ScheduleGrain(
    [PersistentState("schedule")] IPersistentState<ScheduleState> state,
    PermitJobs jobs,
    RunStore runs,
    WorkCalendar calendar,
    TimeProvider time,
    ILogger<ScheduleGrain> log
) : Grain, IScheduleGrain
{
    private const int MaxError = 1_000;
    private const int MostDoublings = 6;
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMinutes(1);

    /// <summary>The run in progress. It outlives <see cref="ScheduleState.Run"/> until the outcome is stored.</summary>
    private Guid? _currentRun;

    private string Name => this.GetId();

    private string Cron => jobs.CronOf(Name);

    public async Task WakeAsync()
    {
        var now = time.GetUtcNow();
        if (_currentRun is not null)
        {
            return;
        }

        if (state.State.Run is { } left)
        {
            var broken = new ScheduleRun(
                left,
                Name,
                state.State.Started ?? now,
                now,
                Done: 0,
                "Le processus s'est arrêté ; la tâche recommence."
            );
            await runs.WriteAsync(broken, CancellationToken.None);
            await BeginAsync(now);
        }
        else if (state.State.Cron != Cron)
        {
            // a time that was missed stays missed when the schedule is another one
            await StoreAsync(state.State with { Cron = Cron, Next = NextAfter(now) });
        }

        if (state.State.Next <= now)
        {
            await BeginAsync(now);
        }
    }

    public async Task<Guid> RunAsync() => _currentRun ?? await BeginAsync(time.GetUtcNow());

    public Task<ScheduleInfo> GetAsync() =>
        Task.FromResult(
            new ScheduleInfo(
                Name,
                Cron,
                IsRunning: _currentRun is not null,
                state.State.Cron == Cron ? state.State.Next : NextAfter(time.GetUtcNow()),
                state.State.LastSuccess
            )
        );

    private async Task<Guid> BeginAsync(DateTimeOffset now)
    {
        var run = new ScheduleRun(Guid.NewGuid(), Name, now, Ended: null, Done: 0, Error: null);
        await StoreAsync(state.State with { Run = run.Id, Started = now, Cron = Cron, Next = NextAfter(now) });
        _currentRun = run.Id;

        // in turns of their own, so that callers have their answers meanwhile
        this.RegisterGrainTimer(
            token => WorkAsync(run, token),
            new GrainTimerCreationOptions(TimeSpan.Zero, Timeout.InfiniteTimeSpan)
            {
                Interleave = true,
                KeepAlive = true,
            }
        );
        return run.Id;
    }

    private async Task WorkAsync(ScheduleRun run, CancellationToken cancellationToken)
    {
        try
        {
            await runs.WriteAsync(run, cancellationToken);
            var ended = await DoAsync(run, cancellationToken);
            if (cancellationToken.IsCancellationRequested)
            {
                // the next activation begins it again
                return;
            }

            await runs.WriteAsync(ended, cancellationToken);
            await StoreAsync(After(ended));
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            LogUnwritten(failure, run.Schedule);
            DeactivateOnIdle();
        }
        finally
        {
            _currentRun = null;
        }
    }

    private async Task<ScheduleRun> DoAsync(ScheduleRun run, CancellationToken cancellationToken)
    {
        try
        {
            var done = await jobs.RunAsync(Name, state.State.LastSuccess, run.Started, cancellationToken);
            return run with { Ended = time.GetUtcNow(), Done = done };
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            LogFailed(failure, run.Schedule);
            var error = failure is IOException or TimeoutException
                ? failure.Message
                : $"{failure.GetType().Name} : voir le journal du serveur.";
            return run with { Ended = time.GetUtcNow(), Error = error.Length <= MaxError ? error : error[..MaxError] };
        }
    }

    /// <summary>What failed is tried again long before its next time, which may be a month away.</summary>
    private ScheduleState After(ScheduleRun run)
    {
        var ended = state.State with { Run = null, Started = null };
        if (run.Error is null)
        {
            return ended with { LastSuccess = run.Started, Failures = 0 };
        }

        var retry = time.GetUtcNow() + (FirstRetry * (1 << Math.Min(ended.Failures, MostDoublings)));
        return ended with { Failures = ended.Failures + 1, Next = ended.Next < retry ? ended.Next : retry };
    }

    /// <summary>The next time after another, by the clocks of the departments; null when there is none.</summary>
    private DateTimeOffset? NextAfter(DateTimeOffset now) =>
        Cron == PermitJobs.Never
            ? null
            : CronExpression
                .Parse(Cron, CronFormat.IncludeSeconds)
                .GetNextOccurrence(now, calendar.Zone)
                ?.ToUniversalTime();

    private Task StoreAsync(ScheduleState next) => this.StoreAsync(state, next);

    [LoggerMessage(Level = LogLevel.Error, Message = "The schedule {Schedule} failed; it runs again in a while.")]
    private partial void LogFailed(Exception failure, string schedule);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "How the schedule {Schedule} ended could not be written; it begins again."
    )]
    private partial void LogUnwritten(Exception failure, string schedule);
}

/// <summary>How far a schedule is.</summary>
[GenerateSerializer, Alias("actors.permits.schedule-state")]
internal sealed record ScheduleState
{
    /// <summary>The cron expression by which the next time was found.</summary>
    [Id(0)]
    public string? Cron { get; init; }

    [Id(1)]
    public DateTimeOffset? Next { get; init; }

    /// <summary>The run under way, or null.</summary>
    [Id(2)]
    public Guid? Run { get; init; }

    [Id(3)]
    public DateTimeOffset? Started { get; init; }

    [Id(4)]
    public DateTimeOffset? LastSuccess { get; init; }

    [Id(5)]
    public int Failures { get; init; }
}
