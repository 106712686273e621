namespace Actors.Permits;

/// <summary>Records the figures that describe a moment, and that could not be computed for it later.</summary>
/// <remarks>
/// Alerts are reopened and deleted, and permits are renewed, so their rows do not say what was open or due last month.
/// <see cref="PermitScheduler"/> calls this after every change, so a recorded value holds until the next one.
/// </remarks>
public sealed class FigureObserver(
    FigureStore figures,
    AlertStore alerts,
    PermitRegister register,
    SourceGaps gaps,
    WorkCalendar calendar,
    TimeProvider time
)
{
    /// <summary>Recorded under the empty ID, in place of a number that would mislead.</summary>
    private const long Unknown = -1;

    private DateOnly Today => calendar.GetLocalDate(time.GetUtcNow());

    internal async Task RecordAsync(CancellationToken cancellationToken)
    {
        // Before there are dossiers or permits, a zero would be compared with the figures of the first import.
        if (await register.HasDossiersAsync(cancellationToken) && await HasHadRealDossierAsync(cancellationToken))
        {
            // Without news from the source, dossiers that have been decided there look stalled here.
            var isStale = await gaps.FindAsync(cancellationToken) is not null;
            var open = isStale
                ? new Dictionary<string, long> { [""] = Unknown }
                : await CountAsync(Measure.OpenAlerts, cancellationToken);
            await RecordAsync(Measure.OpenAlerts, open, cancellationToken);
        }

        if (await register.HasOwnPermitAsync(cancellationToken))
        {
            await RecordAsync(
                Measure.Expiring,
                await CountAsync(Measure.Expiring, cancellationToken),
                cancellationToken
            );
        }
    }

    /// <summary>Returns each department's value at the end of a day, or now. Null if it was not observed.</summary>
    internal async Task<IReadOnlyDictionary<string, long>?> ReadAsync(
        Measure measure,
        DateOnly day,
        CancellationToken cancellationToken
    )
    {
        if (day >= Today)
        {
            return await CountAsync(measure, cancellationToken);
        }

        var observed = await figures.ReadObservedAsync(measure, day, cancellationToken);
        return observed.GetValueOrDefault("", Unknown) is Unknown ? null : observed;
    }

    /// <summary>Samples do not begin the record. The first question spares a scan of all dossiers.</summary>
    private async Task<bool> HasHadRealDossierAsync(CancellationToken cancellationToken) =>
        (await figures.ReadObservedAsync(Measure.OpenAlerts, Today, cancellationToken)).Count > 0
        || await figures.FindLastChangeAsync(cancellationToken) is not null;

    private async Task RecordAsync(
        Measure measure,
        IReadOnlyDictionary<string, long> counts,
        CancellationToken cancellationToken
    )
    {
        var today = Today;
        var recorded = await figures.ReadObservedAsync(measure, today, cancellationToken);

        // The empty ID always gets a row, which tells an observed zero from no observation.
        var changes = counts
            .Keys.Union(recorded.Keys)
            .Union([""])
            .Select(group => new FigureTotal(
                measure,
                group,
                today.DayNumber,
                Bucket: 0,
                counts.GetValueOrDefault(group)
            ))
            .Where(total => !recorded.TryGetValue(total.GroupId, out var amount) || amount != total.Amount)
            .ToList();
        if (changes.Count > 0)
        {
            await figures.ObserveAsync(changes, cancellationToken);
        }
    }

    private async Task<IReadOnlyDictionary<string, long>> CountAsync(
        Measure measure,
        CancellationToken cancellationToken
    )
    {
        if (measure is Measure.OpenAlerts)
        {
            return await alerts.CountOpenAsync(cancellationToken);
        }

        var expiring = await register.SearchAsync(PermitFilter.Expiring, Today, new(Limit: 1), cancellationToken);
        return new Dictionary<string, long> { [""] = expiring.Total };
    }
}
