namespace Actors.Permits;

/// <summary>Says whether the stored dossiers lag behind their source. Whatever reports on them must then say so.</summary>
public sealed class SourceGaps(
    DossierSynchronizer synchronizer,
    WorkCalendar calendar,
    IOptions<PermitOptions> options,
    TimeProvider time
)
{
    /// <summary>A failed read is retried, so a short outage is no gap yet.</summary>
    private static readonly TimeSpan s_tolerance = TimeSpan.FromHours(3);

    /// <summary>Returns null if there is no source, or if it is not overdue.</summary>
    public Task<DataGap?> FindAsync(CancellationToken cancellationToken) => FindAsync(IsOverdue, cancellationToken);

    /// <summary>Returns null if there is no source, or if it has been read up to <paramref name="needed"/>.</summary>
    internal Task<DataGap?> FindAsync(DateTimeOffset needed, CancellationToken cancellationToken) =>
        FindAsync(readUntil => readUntil < needed, cancellationToken);

    /// <summary>Returns whether the read that the schedule has after a time was due over three hours ago.</summary>
    /// <remarks>It needs no record of a failure, so it also holds after a stop, a restore or a disconnection.</remarks>
    internal bool IsOverdue(DateTimeOffset readUntil)
    {
        // An office that fetches on no schedule still reads its source with the alert check, or with the corrections.
        var settings = options.Value;
        var fetchCron = settings.ChecksEnabled ? settings.ChecksCron : PermitJobs.DisabledCron;
        var due = GetNext(fetchCron) ?? GetNext(settings.AlertsCron) ?? GetNext(ReportCorrections.Cron);
        return due + s_tolerance <= time.GetUtcNow();

        DateTimeOffset? GetNext(string cron) => ScheduleTimes.GetNext(cron, readUntil, calendar.Zone);
    }

    private async Task<DataGap?> FindAsync(Func<DateTimeOffset, bool> isLate, CancellationToken cancellationToken)
    {
        if (!await synchronizer.HasSourceAsync(cancellationToken))
        {
            return null;
        }

        return await synchronizer.FindReadUntilAsync(cancellationToken) switch
        {
            null => new(Since: null, IsSourceLate: true),
            { } readUntil when isLate(readUntil) => new(calendar.Zone.ToLocalTime(readUntil), IsSourceLate: true),
            _ => null,
        };
    }
}
