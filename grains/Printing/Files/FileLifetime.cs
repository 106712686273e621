using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Decides how long a new file and its PIN are kept.</summary>
public sealed class FileLifetime(RetentionPeriods retention)
{
    /// <summary>A guest cannot be found for a data-subject request, so a guest's file is kept only briefly.</summary>
    private static readonly TimeSpan s_maxGuestLifetime = TimeSpan.FromDays(1);

    /// <summary>Returns the lifetime of a member's file, or the shorter one of a guest's file.</summary>
    public async Task<TimeSpan> GetAsync(bool isGuest, CancellationToken cancellationToken)
    {
        var lifetime = await GetAsync(cancellationToken);
        return isGuest && lifetime > s_maxGuestLifetime ? s_maxGuestLifetime : lifetime;
    }

    /// <remarks>
    /// <see cref="RetentionPeriods.GetAsync"/> assumes a hundred years while retention is paused. That is right for a
    /// job that deletes, but a file would keep that expiry time.
    /// </remarks>
    public async Task<TimeSpan> GetAsync(CancellationToken cancellationToken) =>
        (await retention.ListAsync(cancellationToken)).First(status => status.Rule == PrintRetention.Files).Period;
}
