using Actors.Silo.Hosting;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks Redis, if the cluster keeps its membership there.</summary>
internal sealed class RedisStatusCheck(
    SiloLossMonitor silos,
    IOptions<ConnectionStringsOptions> connections,
    IOptions<ClusterOptions> cluster,
    MembershipCopyStore? membershipCopies = null
) : StatusCheck(order: 300)
{
    private static readonly TimeSpan s_redisLossReportPeriod = TimeSpan.FromDays(1);

    private bool UsesRedis => connections.Value.Redis is not null && membershipCopies is not null;

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) =>
        UsesRedis
            ? stored.With(
                new LastRestore(await membershipCopies!.ReadRestoreTimeAsync(cluster.Value.Id, cancellationToken))
            )
            : stored;

    public override StatusReport ReadLocal(StatusReport status) =>
        UsesRedis ? status with { Redis = new(silos.CanReadMembership, status.Stored?.Get<LastRestore>().At) } : status;

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        if (status.Redis is { Responds: false })
        {
            yield return Findings.Create(
                StatusSubjects.Processes,
                Error,
                Translatable("Redis is not responding, so no silo or API process can start."),
                Translatable("Start Redis and check ConnectionStrings:Redis. Do not stop any silo until it is back.")
            );
        }

        if (status.Redis?.RestoredAt is { } restoredAt && status.At - restoredAt < s_redisLossReportPeriod)
        {
            yield return Findings.Create(
                StatusSubjects.Processes,
                Warning,
                Translatable(
                    "Redis had lost the list of silos. It was restored from the database at {time}.",
                    FormatUtc(restoredAt)
                ),
                Translatable(
                    "No data was lost. If you did not restart Redis, check its log, and that all processes use the "
                        + "same Redis server."
                )
            );
        }
    }

    private sealed record LastRestore(DateTimeOffset? At);
}
