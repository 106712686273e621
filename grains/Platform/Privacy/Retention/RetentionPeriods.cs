using Actors.Operations;

namespace Actors.Privacy;

/// <summary>
/// Decides the period of each retention rule. A configured setting wins over the period chosen in the console, which
/// wins over the default. In a cluster, the longest period that any process configures applies to all of them.
/// </summary>
/// <param name="settings">Null in a host that has only the stores.</param>
/// <param name="connections">Null in a host that has only the stores.</param>
public sealed class RetentionPeriods(
    RetentionStore store,
    IEnumerable<RetentionRule> rules,
    DateGuard dates,
    TimeProvider time,
    EffectiveSettings? settings = null,
    ConnectionStringsOptions? connections = null
)
{
    /// <summary>The longest period that an administrator can choose.</summary>
    public const int MaxDays = 36_500;

    /// <summary>The periods in the configuration of this process, by rule name.</summary>
    internal IReadOnlyDictionary<string, TimeSpan> Configured { get; } = ReadConfigured(rules, settings);

    private bool IsCluster => connections?.Actors is not null;

    /// <summary>Returns the period to apply now.</summary>
    public async Task<TimeSpan> GetAsync(RetentionRule rule, CancellationToken cancellationToken)
    {
        var status = GetStatus(rule, await ReadSourcesAsync(cancellationToken));

        // A process that has not started yet may configure any period, and a wrong date makes all data look old.
        var isPaused = status.AwaitsProcesses || await dates.IsInDoubtAsync(cancellationToken);
        return isPaused ? TimeSpan.FromDays(MaxDays) : status.Period;
    }

    /// <summary>Returns the time before which data has expired. It is never before the Unix epoch.</summary>
    public async Task<DateTimeOffset> GetCutoffAsync(RetentionRule rule, CancellationToken cancellationToken)
    {
        var cutoff = time.GetUtcNow() - await GetAsync(rule, cancellationToken);
        return cutoff < DateTimeOffset.UnixEpoch ? DateTimeOffset.UnixEpoch : cutoff;
    }

    /// <summary>Lists all registered rules with their periods.</summary>
    public async Task<IReadOnlyList<RetentionStatus>> ListAsync(CancellationToken cancellationToken)
    {
        var sources = await ReadSourcesAsync(cancellationToken);
        return [.. rules.Select(rule => GetStatus(rule, sources))];
    }

    private static Dictionary<string, TimeSpan> ReadConfigured(
        IEnumerable<RetentionRule> allRules,
        EffectiveSettings? effective
    )
    {
        var periods = new Dictionary<string, TimeSpan>();
        foreach (var rule in allRules)
        {
            if (rule.FindConfiguredPeriod(effective) is { } period)
            {
                periods[rule.Name] = period;
            }
        }

        return periods;
    }

    private async Task<Sources> ReadSourcesAsync(CancellationToken cancellationToken)
    {
        var chosen = await store.ReadPeriodsAsync(cancellationToken);
        ImmutableArray<RetentionReport> reports = IsCluster ? await store.ListReportsAsync(cancellationToken) : [];
        return new Sources(chosen, reports);
    }

    private RetentionStatus GetStatus(RetentionRule rule, Sources sources)
    {
        var configured = sources
            .Reports.Select(report => report.Periods)
            .Append(Configured)
            .Where(periods => periods.ContainsKey(rule.Name))
            .Max(periods => (TimeSpan?)periods[rule.Name]);
        var haveBothRolesReported =
            sources.Reports.Any(report => report.Role is ProcessRole.Api)
            && sources.Reports.Any(report => report.Role is ProcessRole.Silo);
        return new RetentionStatus(
            rule,
            configured ?? sources.Chosen.GetValueOrDefault(rule.Name, rule.Default),
            IsConfigured: configured is not null,
            AwaitsProcesses: IsCluster && rule.Setting is not null && !haveBothRolesReported
        );
    }

    private sealed record Sources(Dictionary<string, TimeSpan> Chosen, ImmutableArray<RetentionReport> Reports);
}
