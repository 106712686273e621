using Actors.Jobs;

namespace Actors.Silo.Telemetry;

/// <summary>
/// Logs when silos join or leave the cluster. Orleans warns about failed connections but not about the resulting
/// membership changes.
/// </summary>
public sealed partial class MembershipLog(
    IClusterMembershipService membership,
    IHostApplicationLifetime lifetime,
    ILogger<MembershipLog> logger
) : BackgroundWorker
{
    protected override bool IgnoresRestoreGate => true;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        await using var stopping = lifetime.ApplicationStopping.Register(LogStopping);
        var before = GetActiveSilos(membership.CurrentSnapshot);
        await foreach (var snapshot in membership.MembershipUpdates.WithCancellation(stoppingToken))
        {
            var now = GetActiveSilos(snapshot);
            foreach (var silo in now.SymmetricExcept(before))
            {
                LogChange(silo, now.Contains(silo) ? "joined" : "left", now.Count);
            }

            before = now;
        }
    }

    private static ImmutableHashSet<SiloAddress> GetActiveSilos(ClusterMembershipSnapshot snapshot) =>
        [
            .. snapshot
                .Members.Values.Where(member => member.Status is SiloStatus.Active)
                .Select(member => member.SiloAddress),
        ];

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Silo {Silo} has {Change} the cluster, which now has {Count}."
    )]
    private partial void LogChange(SiloAddress silo, string change, int count);

    [LoggerMessage(Level = LogLevel.Information, Message = "This silo is stopping.")]
    private partial void LogStopping();
}
