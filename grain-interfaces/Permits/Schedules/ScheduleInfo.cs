namespace Actors.Permits;

/// <summary>The status of a scheduled job.</summary>
/// <param name="Cron">
/// A six-field cron expression (second, minute, hour, day, month, day of week), or <c>-</c> for never.
/// </param>
/// <param name="Next">When the next run is due, or null if none is scheduled.</param>
/// <param name="LastSuccess">When the last successful run started, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.schedule-info")]
public sealed record ScheduleInfo(string Cron, bool IsRunning, DateTimeOffset? Next, DateTimeOffset? LastSuccess);
