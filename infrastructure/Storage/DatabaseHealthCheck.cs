using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Storage;

/// <summary>
/// Checks the database with a real write. Register it as a singleton, because it caches a successful result for one
/// second.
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

    /// <summary>Returns the reason why writes fail, or null if they succeed. The text contains no secrets.</summary>
    public async Task<string?> FindProblemAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if ((now - _probedAt).Duration() >= s_probeInterval || tables.WriteProblem is not null)
        {
            _probedAt = now;
            await tables.ProbeAsync(cancellationToken);
        }

        return tables.WriteProblem;
    }
}
