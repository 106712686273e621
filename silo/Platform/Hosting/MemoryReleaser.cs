using Actors.Jobs;

namespace Actors.Silo.Hosting;

/// <summary>Returns unused memory to the operating system after a busy period.</summary>
/// <remarks>
/// Only allocations trigger the garbage collector. A process that falls idle would therefore keep the memory of its
/// deactivated grains until it is busy again.
/// </remarks>
internal sealed partial class MemoryReleaser(ILogger<MemoryReleaser> logger)
    : PeriodicService(TimeSpan.FromMinutes(1), TimeProvider.System, logger)
{
    private readonly MemoryReleaseSchedule _schedule = new();

    protected override Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (_schedule.AddMinute(GC.GetTotalAllocatedBytes()))
        {
            var before = Environment.WorkingSet >> 20;
            var startedAt = Time.GetTimestamp();

            // Only the aggressive mode decommits all free memory at once. It must be blocking and compacting.
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            var milliseconds = (long)Time.GetElapsedTime(startedAt).TotalMilliseconds;
            var after = Environment.WorkingSet >> 20;
            LogReleased(Logger, before, after, milliseconds);
        }

        return Task.CompletedTask;
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Released unused memory: from {Before} MB to {After} MB in {Milliseconds} ms."
    )]
    private static partial void LogReleased(ILogger logger, long before, long after, long milliseconds);
}
