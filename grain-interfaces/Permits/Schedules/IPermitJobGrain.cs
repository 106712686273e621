namespace Actors.Permits;

/// <summary>
/// Runs one job on a cron schedule. Runs never overlap within the cluster. If several scheduled times were missed, the
/// job runs only once to catch up.
/// </summary>
[Alias("actors.permits.schedule")]
public interface IPermitJobGrain : IGrainWithStringKey
{
    /// <summary>Starts the job if it is due, or restarts a run that was interrupted when its process stopped.</summary>
    /// <returns>When to call again: now while the job runs, and null if it is not scheduled.</returns>
    [Alias("wake"), Idempotent]
    Task<DateTimeOffset?> WakeAsync();

    /// <summary>Starts the job now, unless it is already running.</summary>
    /// <returns>The id of the new run, or of the run in progress.</returns>
    [Alias("run"), AtMostOnce]
    Task<Guid> RunNowAsync();

    /// <summary>Returns whether the job is running, when it is next due and when it last succeeded.</summary>
    [Alias("get"), Idempotent]
    Task<ScheduleInfo> GetAsync();
}
