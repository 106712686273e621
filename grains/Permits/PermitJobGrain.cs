namespace Actors.Permits;

/// <summary>
/// Runs a job on its cron schedule.
/// </summary>
/// <remarks>
/// Each run is saved in the grain state before it starts, so that it can be restarted after a crash. If the grain is
/// ever activated twice, only one activation can save the state, and only that one starts the job.
/// </remarks>
[GrainType("schedule")]
internal sealed partial class PermitJobGrain(
    [PersistentState("schedule")] IPersistentState<ScheduleState> state,
    PermitJobs jobs,
    ScheduleRunStore runs,
    WorkCalendar calendar,
    TimeProvider time,
    ILogger<PermitJobGrain> logger
) : Grain, IPermitJobGrain
{
    private const int MaxErrorLength = 1_000;
    private const int MaxBackoffDoublings = 6;
    private static readonly TimeSpan s_firstRetryDelay = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The ID of the run that this activation is executing, or null. It is cleared only after the run's result has been
    /// stored.
    /// </summary>
    private Guid? _currentRunId;

    private string JobName => this.GetId();

    /// <summary>The job's cron expression. Each call reloads it, because the console can add a source.</summary>
    private string Cron { get; set; } = PermitJobs.DisabledCron;

    private DateTimeOffset? DueTime => ScheduleTimes.GetDueTime(state.State, calendar.Zone);

    public async Task<DateTimeOffset?> WakeAsync()
    {
        await LoadCronAsync();
        var now = time.GetUtcNow();
        if (_currentRunId is not null)
        {
            return now;
        }

        if (state.State.Run is not null)
        {
            // The run was interrupted.
            await StartRunAsync(now);
        }
        else if (state.State.Cron != Cron)
        {
            // The cron expression has changed. Recompute the next run, and skip any that were missed under the old
            // expression.
            await StoreAsync(PlanNextRun(now));
        }
        else if (WasPlannedWithClockAhead(now))
        {
            var lastSuccess = state.State.LastSuccess > now ? now : state.State.LastSuccess;
            await StoreAsync(PlanNextRun(now) with { LastSuccess = lastSuccess });
        }

        if (DueTime <= now)
        {
            await StartRunAsync(now);
        }

        return _currentRunId is null ? DueTime : now;
    }

    public async Task<Guid> RunNowAsync()
    {
        await LoadCronAsync();
        if (_currentRunId is { } runId)
        {
            return runId;
        }

        return await StartRunAsync(time.GetUtcNow());
    }

    public async Task<ScheduleInfo> GetAsync()
    {
        await LoadCronAsync();
        return new ScheduleInfo(
            Cron,
            IsRunning: _currentRunId is not null,
            state.State.Cron == Cron ? DueTime : PlanNextRun(time.GetUtcNow()).Next,
            state.State.LastSuccess
        );
    }

    private async Task LoadCronAsync() => Cron = await jobs.GetCronAsync(JobName, CancellationToken.None);

    private async Task<Guid> StartRunAsync(DateTimeOffset now)
    {
        if (state.State.Run is { } interruptedId)
        {
            var interrupted = new ScheduleRun(
                interruptedId,
                JobName,
                state.State.Started ?? now,
                now,
                Done: 0,
                CodedText.Encode(RunError.Interrupted)
            );
            await runs.WriteAsync(interrupted, CancellationToken.None);
        }

        var run = new ScheduleRun(Guid.NewGuid(), JobName, now, Ended: null, Done: 0, Error: null);
        var due = state.State.Due ?? (DueTime < now ? DueTime : now);
        await StoreAsync(PlanNextRun(now) with { Run = run.Id, Started = now, Due = due });

        // Store the run before returning its ID, so that the caller can read its status at once.
        await runs.WriteAsync(run, CancellationToken.None);
        _currentRunId = run.Id;

        // Run the job on an interleaving timer, so that this call returns immediately and other calls are not blocked.
        this.RegisterGrainTimer(
            token => ExecuteAndRecordRunAsync(run, token),
            new GrainTimerCreationOptions(TimeSpan.Zero, Timeout.InfiniteTimeSpan)
            {
                Interleave = true,
                KeepAlive = true,
            }
        );
        return run.Id;
    }

    private async Task ExecuteAndRecordRunAsync(ScheduleRun run, CancellationToken cancellationToken)
    {
        try
        {
            var due = ScheduleTimes.ListDueTimes(Cron, state.State.Due ?? run.Started, run.Started, calendar.Zone);
            var times = new JobTimes(run.Started, due, state.State.LastSuccess, state.State.LastDue);
            var (ended, isSkipped) = await ExecuteJobAsync(run, times, cancellationToken);
            if (cancellationToken.IsCancellationRequested)
            {
                // The grain is deactivating. Leave the run unfinished, so that the next activation restarts it.
                return;
            }

            await runs.WriteAsync(ended, cancellationToken);
            await StoreAsync(GetStateAfterRun(ended, due[^1], isSkipped));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogRunNotStored(exception, run.Schedule);
            DeactivateOnIdle();
        }
        finally
        {
            _currentRunId = null;
        }
    }

    private async Task<(ScheduleRun Ended, bool IsSkipped)> ExecuteJobAsync(
        ScheduleRun run,
        JobTimes times,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var result = await jobs.RunAsync(JobName, times, cancellationToken);
            var note = result.Note is { } code ? CodedText.Encode(code) : null;
            return (run with { Ended = time.GetUtcNow(), Done = result.Done, Note = note }, result.IsSkipped);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogJobFailed(exception, run.Schedule);
            var error = exception switch
            {
                DossierSourceException source => source.EncodedError,
                IOException => exception.Message,
                // Store only the type of other exceptions. A timeout's message, for example, names the dossier.
                _ => CodedText.Encode(RunError.Unexpected, exception.GetType().Name),
            };
            var failed = run with
            {
                Ended = time.GetUtcNow(),
                Error = error.Length <= MaxErrorLength ? error : error[..MaxErrorLength],
            };
            return (failed, IsSkipped: false);
        }
    }

    /// <summary>
    /// Returns the schedule's state after a run. A failed run is retried with exponential backoff, because the next
    /// scheduled run may be a month away.
    /// </summary>
    private ScheduleState GetStateAfterRun(ScheduleRun run, DateTimeOffset due, bool isSkipped)
    {
        var ended = state.State with { Run = null, Started = null };
        if (run.Error is null)
        {
            var done = ended with { Due = null, Failures = 0 };
            return isSkipped ? done : done with { LastSuccess = run.Started, LastDue = due };
        }

        var retry = time.GetUtcNow() + (s_firstRetryDelay * (1 << Math.Min(ended.Failures, MaxBackoffDoublings)));
        return ended with { Failures = ended.Failures + 1, Next = ended.Next < retry ? ended.Next : retry };
    }

    /// <summary>Returns the state with the next run planned in the organisation's time zone.</summary>
    private ScheduleState PlanNextRun(DateTimeOffset now)
    {
        var zone = calendar.Zone;
        return state.State with { Cron = Cron, Next = ScheduleTimes.GetNext(Cron, now, zone), TimeZone = zone.Id };
    }

    private bool WasPlannedWithClockAhead(DateTimeOffset now)
    {
        var zone = ScheduleTimes.GetPlannedZone(state.State, calendar.Zone);
        return state.State.Next > ScheduleTimes.GetNext(Cron, now + ClockSkew.Tolerance, zone);
    }

    private Task StoreAsync(ScheduleState next) => this.StoreAsync(state, next);

    [LoggerMessage(Level = LogLevel.Error, Message = "The schedule {Schedule} failed and will be retried.")]
    private partial void LogJobFailed(Exception exception, string schedule);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not store the run of schedule {Schedule}. The run will be restarted."
    )]
    private partial void LogRunNotStored(Exception exception, string schedule);
}
