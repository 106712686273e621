namespace Actors.Permits;

/// <summary>Says whether the stored dossiers lag behind their source. Whatever reports on them must then say so.</summary>
public sealed class SourceGaps(DossierSynchronizer synchronizer, WorkCalendar calendar, TimeProvider time)
{
    /// <summary>The source is read every hour by default, so one or two failed runs are no gap yet.</summary>
    private static readonly TimeSpan s_tolerance = TimeSpan.FromHours(3);

    /// <summary>Over a day, because an office may read its source only with the nightly alert check.</summary>
    private static readonly TimeSpan s_maxRoutineDelay = TimeSpan.FromHours(26);

    /// <summary>Returns only a gap that no schedule explains, and therefore must be an outage.</summary>
    public Task<DataGap?> FindOutageAsync(CancellationToken cancellationToken) =>
        FindAsync(time.GetUtcNow() - s_maxRoutineDelay, cancellationToken);

    /// <summary>Returns null if there is no source, or if it has answered recently.</summary>
    public Task<DataGap?> FindAsync(CancellationToken cancellationToken) =>
        FindAsync(time.GetUtcNow() - s_tolerance, cancellationToken);

    /// <summary>Returns null if there is no source, or if it has been read up to <paramref name="needed"/>.</summary>
    internal async Task<DataGap?> FindAsync(DateTimeOffset needed, CancellationToken cancellationToken)
    {
        if (!await synchronizer.HasSourceAsync(cancellationToken))
        {
            return null;
        }

        return await synchronizer.FindReadUntilAsync(cancellationToken) switch
        {
            null => new(Since: null, IsSourceLate: true),
            { } readUntil when readUntil < needed => new(calendar.Zone.ToLocalTime(readUntil), IsSourceLate: true),
            _ => null,
        };
    }
}
