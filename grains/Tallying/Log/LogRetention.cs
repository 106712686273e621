namespace Actors.Tallying;

/// <summary>Deletes expired scan log rows every hour. Check-in states and campaign counts are preserved.</summary>
internal sealed partial class LogRetention(
    ITallyLog tallyLog,
    EntryRulesCache rules,
    JobScheduler scheduler,
    TimeProvider time,
    IOptions<TallyingOptions> options,
    ILogger<LogRetention> logger
) : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var cutoff = Time.GetUtcNow() - options.Value.LogRetention;
        var deleted = await tallyLog.DeleteBeforeAsync(
            cutoff,
            async campaign => (await rules.GetAsync(campaign)).HighestLimit,
            cancellationToken
        );
        if (deleted > 0)
        {
            LogDeleted(Logger, deleted, options.Value.LogRetention);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Deleted {Count} events that were received more than {Retention} ago (Tally:LogRetention)."
    )]
    private static partial void LogDeleted(ILogger logger, long count, TimeSpan retention);
}
