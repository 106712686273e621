using Orleans.Metadata;

namespace Actors.Tallying;

/// <summary>Gives each campaign its own log counter, as soon as no silo of version 0.1.0 is left (ADR 69).</summary>
/// <remarks>
/// Such a silo reads and writes only the shared counter. None can start any more, because it rejects the newer schema.
/// If this job overlooks one, the database rejects its scans, so no cursor skips a row.
/// </remarks>
internal sealed partial class ScanLogSplitter(
    Tables tables,
    IGrainFactory grains,
    IClusterMembershipService membership,
    IClusterManifestProvider manifests,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<ScanLogSplitter> logger
) : ClusterJob(TimeSpan.FromSeconds(5), scheduler, time, logger)
{
    private bool _isSplit;

    /// <summary>Returns whether every silo that is not dead is known to host a type of grain.</summary>
    internal static bool IsHostedByAllSilos(
        GrainType type,
        IEnumerable<ClusterMember> members,
        ClusterManifest manifest
    ) =>
        members
            .Where(member => member.Status is not SiloStatus.Dead)
            .All(member =>
                manifest.Silos.TryGetValue(member.SiloAddress, out var silo) && silo.Grains.ContainsKey(type)
            );

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        // SQLite has one writer, whose commits should span all campaigns.
        if (_isSplit || !tables.IsPostgres)
        {
            return;
        }

        // Version 0.1.0 has no entry rules. The key does not matter, because the grain is not called.
        var newerType = grains.GetEntryRulesGrain("any").GetGrainId().Type;
        if (!IsHostedByAllSilos(newerType, membership.CurrentSnapshot.Members.Values, manifests.Current))
        {
            return;
        }

        if (await tables.WriteAsync(ScanLogCounters.SplitSql, parameters: null, cancellationToken) > 0)
        {
            LogSplit(Logger);
        }

        _isSplit = true;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The scan log is now ordered per campaign.")]
    private static partial void LogSplit(ILogger logger);
}
