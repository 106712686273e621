using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Storage;

/// <summary>
/// Checks the database with a real write. A successful result is cached for one second, so it must be a singleton.
/// </summary>
public sealed class DatabaseHealthCheck(Tables tables, TimeProvider time) : IHealthCheck
{
    private static readonly TimeSpan s_probeInterval = TimeSpan.FromSeconds(1);

    private DateTimeOffset _probedAt = DateTimeOffset.MinValue;

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        var problem = await FindProblemAsync(cancellationToken);
        return problem is null ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy(problem);
    }

    /// <summary>Returns why writes fail, without secrets, or null if they succeed.</summary>
    public async Task<string?> FindProblemAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (now - _probedAt >= s_probeInterval || tables.Problem is not null)
        {
            _probedAt = now;
            await tables.ProbeAsync(cancellationToken);
        }

        return tables.Problem;
    }
}
