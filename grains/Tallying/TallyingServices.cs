using System.Diagnostics.Metrics;

namespace Actors.Tallying;

/// <summary>Registers what the grains of tallying need in a silo.</summary>
internal static class TallyingServices
{
    /// <summary>Gossip, retention and instruments; options (section "Tally") and storage come from the host.</summary>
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

/// <summary>What tallying measures.</summary>
internal sealed class TallyingInstruments
{
    public TallyingInstruments(IMeterFactory meters)
    {
        var meter = meters.Create("Actors.Tallying");
        Scans = meter.CreateCounterAtZero(
            "actors.tallying.scans",
            "Scans answered, by outcome.",
            Enum.GetNames<ScanOutcome>()
        );
        Conflicts = meter.CreateCounterAtZero("actors.tallying.conflicts", "Scans that met another one made offline.");
        Pushes = meter.CreateCounterAtZero("actors.tallying.pushes", "Pages of events pushed to readers.");
        Full = meter.CreateCounterAtZero("actors.tallying.full", "How often a campaign reached its capacity.");
        SyncSize = meter.CreateHistogram<int>("actors.tallying.sync.size", "{scan}", "Scans in one synchronisation.");
    }

    public Counter<long> Scans { get; }

    public Counter<long> Conflicts { get; }

    public Counter<long> Pushes { get; }

    public Counter<long> Full { get; }

    public Histogram<int> SyncSize { get; }
}

/// <summary>Forgets the log's old rows, hour by hour; certificates keep their first scans and campaigns their counts.</summary>
internal sealed partial class LogRetention(
    ITallyLog tallyLog,
    TimeProvider time,
    IOptions<TallyingOptions> options,
    ILogger<LogRetention> log
) : PeriodicService(TimeSpan.FromHours(1), time, log)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (
            await tallyLog.ForgetAsync(Time.GetUtcNow() - options.Value.LogRetention, cancellationToken)
            is > 0
                and var forgotten
        )
        {
            LogForgotten(Log, forgotten, options.Value.LogRetention);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Forgot {Count} events that were received more than {Retention} ago (Tally:LogRetention)."
    )]
    private static partial void LogForgotten(ILogger logger, long count, TimeSpan retention);
}

/// <summary>A uuid as logs show it: its first 8 digits, enough to find it; whoever has all of it may use it.</summary>
internal readonly record struct Masked(Guid Uuid)
{
    public override string ToString() => $"{Uuid.ToString("N")[..8]}…";
}
