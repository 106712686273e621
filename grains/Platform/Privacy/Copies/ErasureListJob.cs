namespace Actors.Privacy;

/// <summary>
/// Keeps the list of erasures beside the backups of PostgreSQL current, so that a restore knows them if the database is
/// lost. It runs in every process that has a backup folder, because the processes need not share one.
/// </summary>
internal sealed class ErasureListJob(
    BackupCatalog backups,
    ErasureExporter exporter,
    SignalBus signals,
    TimeProvider time,
    ILogger<ErasureListJob> logger
) : PeriodicService(TimeSpan.FromSeconds(2), time, logger)
{
    private ErasureExporter.ListVersion? _written;

    protected override IEnumerable<Signal> WakeSignals => [signals[ErasureStore.SignalName]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var version = await exporter.ReadVersionAsync(cancellationToken);
        if (version != _written && backups.Folder is { IsAvailable: true })
        {
            await backups.UpdateErasuresAsync(cancellationToken);
            _written = version;
        }

        Sleep();
    }
}
