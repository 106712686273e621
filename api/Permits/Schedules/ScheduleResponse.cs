namespace Actors.Api.Permits;

/// <summary>A scheduled job with its status and recent runs.</summary>
/// <param name="Id">The job, such as <c>monthly-reports</c>.</param>
/// <param name="Cron">
/// A six-field cron expression (second, minute, hour, day, month, day of week), or <c>-</c> for never.
/// </param>
/// <param name="Next">When the next run is due, or null if none is scheduled.</param>
/// <param name="LastSuccess">
/// When the last successful run started, or null. A run that a setting kept from all of its work does not count.
/// </param>
/// <param name="Runs">The last 20 runs, newest first.</param>
internal sealed record ScheduleResponse(
    string Id,
    string Cron,
    bool Running,
    DateTimeOffset? Next,
    DateTimeOffset? LastSuccess,
    ImmutableArray<ScheduleRun> Runs
);
