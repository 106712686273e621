using System.Diagnostics.Metrics;

namespace Actors.Tallying;

/// <summary>Registers the services that the tallying grains need in a silo.</summary>
internal static class TallyingServices
{
    /// <summary>Adds gossip, log retention and metrics. The host must register the options and storage.</summary>
    public static IServiceCollection AddTallying(this IServiceCollection services)
    {
        services.AddMetrics();
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<CertificateSecrets>();
        services.AddSingleton<TallyingInstruments>();
        services.AddSingleton<GossipService>();
        services.AddHostedService(provider => provider.GetRequiredService<GossipService>());
        return services.AddHostedService<LogRetention>();
    }
}

/// <summary>The metrics for tallying.</summary>
internal sealed class TallyingInstruments
{
    public TallyingInstruments(IMeterFactory meters)
    {
        var meter = meters.Create("Actors.Tallying");
        Scans = meter.CreateCounterAtZero(
            "actors.tallying.scans",
            "Scans processed, by outcome.",
            Enum.GetNames<ScanOutcome>()
        );
        Conflicts = meter.CreateCounterAtZero("actors.tallying.conflicts", "Offline scan conflicts sent to readers.");
        Pushes = meter.CreateCounterAtZero("actors.tallying.pushes", "Batches of events pushed to readers.");
        Full = meter.CreateCounterAtZero("actors.tallying.full", "How often a campaign reached its capacity.");
        SyncSize = meter.CreateHistogram<int>("actors.tallying.sync.size", "{scan}", "Scans per uploaded batch.");
    }

    public Counter<long> Scans { get; }

    public Counter<long> Conflicts { get; }

    public Counter<long> Pushes { get; }

    public Counter<long> Full { get; }

    public Histogram<int> SyncSize { get; }
}

/// <summary>Deletes expired log rows every hour. Check-in states and campaign counts are preserved.</summary>
internal sealed partial class LogRetention(
    ITallyLog tallyLog,
    TimeProvider time,
    IOptions<TallyingOptions> options,
    ILogger<LogRetention> logger
) : PeriodicService(TimeSpan.FromHours(1), time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var cutoff = Time.GetUtcNow() - options.Value.LogRetention;
        var deleted = await tallyLog.DeleteBeforeAsync(cutoff, cancellationToken);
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

/// <summary>Formats a UUID for logs as its first 8 digits, because the full UUID can be a credential.</summary>
internal readonly record struct MaskedUuid(Guid Uuid)
{
    public override string ToString() => $"{Uuid.ToString("N")[..8]}…";
}
