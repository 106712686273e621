namespace Actors.Permits;

/// <summary>Computes and emails the report of one department for one month. See <see cref="ReportKey"/>.</summary>
[Alias("actors.permits.report")]
public interface IReportGrain : IGrainWithStringKey
{
    /// <summary>
    /// Recomputes the report and stores a new revision if it changed. The result is durable when the call returns.
    /// </summary>
    /// <param name="groupLabel">The department's display name.</param>
    [Alias("compute"), Idempotent]
    Task<ReportInfo> ComputeAsync(string groupLabel);

    /// <summary>Queues the stored report for email delivery. Each revision is sent only once.</summary>
    /// <returns>The report's status, or null if it has not been computed yet.</returns>
    [Alias("mail"), Idempotent]
    Task<ReportInfo?> MailAsync();
}

/// <summary>The status of a monthly report.</summary>
/// <param name="Revision">Starts at 1 and increases each time the content changes.</param>
/// <param name="MailedAt">When this revision was queued for email delivery, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.report-info")]
public sealed record ReportInfo(int Revision, DateTimeOffset ComputedAt, DateTimeOffset? MailedAt);

/// <summary>
/// Runs one job on a cron schedule. Runs never overlap within the cluster, and missed occurrences are combined into a
/// single run.
/// </summary>
[Alias("actors.permits.schedule")]
public interface IScheduleGrain : IGrainWithStringKey
{
    /// <summary>Starts the job if it is due, or restarts a run that was interrupted when its process stopped.</summary>
    [Alias("wake"), Idempotent]
    Task WakeAsync();

    /// <summary>Starts the job now, unless it is already running.</summary>
    /// <returns>The id of the new run, or of the run in progress.</returns>
    [Alias("run"), AtMostOnce]
    Task<Guid> RunAsync();

    /// <summary>Returns the status of the schedule.</summary>
    [Alias("get"), Idempotent]
    Task<ScheduleInfo> GetAsync();
}

/// <summary>The status of a schedule.</summary>
/// <param name="Cron">
/// A six-field cron expression (second, minute, hour, day, month, day of week), or <c>-</c> for never.
/// </param>
/// <param name="Next">When the next run is due, or null if none is scheduled.</param>
/// <param name="LastSuccess">When the last successful run started, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.schedule-info")]
public sealed record ScheduleInfo(
    string Name,
    string Cron,
    bool IsRunning,
    DateTimeOffset? Next,
    DateTimeOffset? LastSuccess
);
