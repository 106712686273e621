using System.Collections.Concurrent;

namespace Actors.Jobs;

/// <summary>
/// Elects a job's leader with a lease in the database. API processes use it instead of <see cref="SiloJobLeader"/>,
/// because they are not in the Orleans membership table.
/// </summary>
public sealed class LeaseJobLeader(LeaseStore leases, TimeProvider time) : IJobLeader
{
    private static readonly TimeSpan s_leaseDuration = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long the result of acquiring the lease is cached, so that a frequent job does not write to the database on
    /// every tick.
    /// </summary>
    private static readonly TimeSpan s_renewalInterval = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, Attempt> _attempts = new(StringComparer.Ordinal);

    public async ValueTask<bool> IsLeaderAsync(string job, CancellationToken cancellationToken)
    {
        if (_attempts.TryGetValue(job, out var last) && time.GetElapsedTime(last.Timestamp) < s_renewalInterval)
        {
            return last.IsAcquired;
        }

        var timestamp = time.GetTimestamp();
        var isAcquired = await leases.TryAcquireAsync(job, s_leaseDuration, cancellationToken);
        _attempts[job] = new Attempt(timestamp, isAcquired);
        return isAcquired;
    }

    private sealed record Attempt(long Timestamp, bool IsAcquired);
}
