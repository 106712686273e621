namespace Actors.Permits;

/// <summary>The stored state of a scheduled job.</summary>
[GenerateSerializer, Alias("actors.permits.schedule-state")]
internal sealed record ScheduleState
{
    /// <summary>The cron expression from which <see cref="Next"/> was computed.</summary>
    [Id(0)]
    public string? Cron { get; init; }

    /// <summary>When the next run or retry is due, or null if none is scheduled.</summary>
    [Id(1)]
    public DateTimeOffset? Next { get; init; }

    /// <summary>The ID of the run in progress, or null.</summary>
    [Id(2)]
    public Guid? Run { get; init; }

    /// <summary>When the run in progress started, or null.</summary>
    [Id(3)]
    public DateTimeOffset? Started { get; init; }

    /// <summary>When the last successful run started, or null if there was none.</summary>
    [Id(4)]
    public DateTimeOffset? LastSuccess { get; init; }

    /// <summary>The number of consecutive failed runs, which determines the backoff.</summary>
    [Id(5)]
    public int Failures { get; init; }

    /// <summary>The time zone in which <see cref="Next"/> was computed, or null until the first plan.</summary>
    [Id(6)]
    public string? TimeZone { get; init; }

    /// <summary>When the run in progress, or the one to retry, was first due. Null if there is none.</summary>
    [Id(7)]
    public DateTimeOffset? Due { get; init; }

    /// <summary>When the last successful run was due, or null if there was none.</summary>
    [Id(8)]
    public DateTimeOffset? LastDue { get; init; }
}
