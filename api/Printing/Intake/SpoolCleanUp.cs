namespace Actors.Api.Printing;

/// <summary>Deletes the files that interrupted uploads left in this process's spool folder.</summary>
internal sealed class SpoolCleanUp(IFileStore files, TimeProvider time, ILogger<SpoolCleanUp> logger)
    : PeriodicService(TimeSpan.FromHours(1), time, logger, initialDelay: TimeSpan.FromMinutes(1))
{
    /// <summary>A spool file that has not been written to for this long is considered abandoned.</summary>
    private static readonly TimeSpan s_abandonedAfter = TimeSpan.FromDays(1);

    protected override Task RunOnceAsync(CancellationToken cancellationToken)
    {
        FolderFileStore.DeleteOldFiles(files.SpoolFolder, Time.GetUtcNow() - s_abandonedAfter, cancellationToken);
        return Task.CompletedTask;
    }
}
