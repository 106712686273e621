using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Decides how long a new file and its PIN are kept.</summary>
public sealed class FileLifetime(RetentionPeriods retention)
{
    /// <remarks>
    /// <see cref="RetentionPeriods.GetAsync"/> assumes a hundred years while a cluster starts. That is right for a job
    /// that deletes, but a file would keep that expiry time.
    /// </remarks>
    public async Task<TimeSpan> GetAsync(CancellationToken cancellationToken) =>
        (await retention.ListAsync(cancellationToken)).First(status => status.Rule == PrintRetention.Files).Period;
}
