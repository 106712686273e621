namespace Actors.Tallying;

/// <summary>
/// Migrates the scans of version 0.1.0 in the background, so that counts and reports are corrected even for
/// certificates that are never scanned again. A certificate that is scanned first migrates itself.
/// </summary>
/// <remarks>
/// The job keeps running, because an older silo can store such scans until the end of a rolling upgrade. When there are
/// none, a run reads one empty index.
/// </remarks>
internal sealed class LegacyScanMigrator(
    PassageStore passages,
    IGrainFactory grains,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<LegacyScanMigrator> logger
) : ClusterJob(TimeSpan.FromMinutes(1), scheduler, time, logger)
{
    private const int PageSize = 500;

    /// <summary>The limit is low, so that scans at the door are not delayed.</summary>
    private const int MaxConcurrentCalls = 8;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var calls = new FanOut(MaxConcurrentCalls);
        var certificates = await passages.ListUnmigratedCertificatesAsync(Guid.Empty, PageSize, cancellationToken);
        while (certificates is [.., var last])
        {
            await calls.RunAsync(certificates, MigrateAsync, cancellationToken);
            certificates = await passages.ListUnmigratedCertificatesAsync(last, PageSize, cancellationToken);
        }

        calls.GetCountOrThrow();
    }

    private async Task<bool> MigrateAsync(Guid certificate)
    {
        await grains.GetCertificateGrain(certificate).MigrateScansAsync();
        return true;
    }
}
