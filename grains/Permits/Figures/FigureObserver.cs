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
    /// <summary>A dimension whose level is 1 while the others are known. It tells an observed zero from none.</summary>
    internal const string Observed = "*";

    private DateOnly Today => calendar.GetLocalDate(time.GetUtcNow());

    internal async Task RecordAsync(CancellationToken cancellationToken)
    {
        // Before there are dossiers or permits, a zero would be compared with the figures of the first import.
        if (await register.HasDossiersAsync(cancellationToken) && await HasHadRealDossierAsync(cancellationToken))
        {
            // Without news from the source, dossiers that have been decided there look stalled here.
            var isStale = await gaps.FindAsync(cancellationToken) is not null;
            await RecordAsync(PermitMeasures.OpenAlerts, isKnown: !isStale, cancellationToken);
        }

        if (await register.HasOwnPermitAsync(cancellationToken))
        {
            await RecordAsync(PermitMeasures.Expiring, isKnown: true, cancellationToken);
        }
    }

    /// <summary>
    /// Returns each department's value at the end of some days, or now. A day without one is left out.
    /// </summary>
    internal async Task<Dictionary<DateOnly, IReadOnlyDictionary<string, long>>> ReadAsync(
        string measure,
        IReadOnlyList<DateOnly> days,
        CancellationToken cancellationToken
    )
    {
        var today = Today;
        var values = new Dictionary<DateOnly, IReadOnlyDictionary<string, long>>();
        foreach (var (day, levels) in await figures.ReadLevelsAsync(measure, days, cancellationToken))
        {
            if (day >= today)
            {
                values[day] = await CountAsync(measure, cancellationToken);
            }
            else if (levels.Exists(level => level is { Dimension: Observed, Amount: > 0 }))
            {
                values[day] = ToAmounts(levels.Where(level => level.Dimension is not Observed));
            }
        }

        return values;
    }

    /// <summary>Returns each department's value now.</summary>
    internal async Task<IReadOnlyDictionary<string, long>> CountAsync(
        string measure,
        CancellationToken cancellationToken
    )
    {
        if (measure is PermitMeasures.OpenAlerts)
        {
            return await alerts.CountOpenAsync(cancellationToken);
        }

        var expiring = await register.SearchAsync(PermitFilter.Expiring, Today, new(Limit: 1), cancellationToken);
        return new Dictionary<string, long> { [""] = expiring.Total };
    }

    private static Dictionary<string, long> ToAmounts(IEnumerable<PeriodTotal> levels) =>
        levels.ToDictionary(level => level.Dimension, level => level.Amount, StringComparer.Ordinal);

    /// <summary>Samples do not begin the record. The first question spares a scan of all dossiers.</summary>
    private async Task<bool> HasHadRealDossierAsync(CancellationToken cancellationToken) =>
        (await ReadRecordedAsync(PermitMeasures.OpenAlerts, Today, cancellationToken)).Count > 0
        || await figures.FindLastChangeAsync(cancellationToken) is not null;

    private async Task<Dictionary<string, long>> ReadRecordedAsync(
        string measure,
        DateOnly day,
        CancellationToken cancellationToken
    ) => ToAmounts((await figures.ReadLevelsAsync(measure, [day], cancellationToken))[day]);

    /// <remarks>If two leaders add the same change, the next call takes one back.</remarks>
    private async Task RecordAsync(string measure, bool isKnown, CancellationToken cancellationToken)
    {
        var today = Today;
        var levels = new Dictionary<string, long>(StringComparer.Ordinal);
        if (isKnown)
        {
            var counts = await CountAsync(measure, cancellationToken);
            levels = counts.Where(count => !SampleIds.IsSample(count.Key)).ToDictionary(StringComparer.Ordinal);
            levels[Observed] = 1;
        }

        var recorded = await ReadRecordedAsync(measure, today, cancellationToken);
        var changes = levels
            .Keys.Union(recorded.Keys, StringComparer.Ordinal)
            .Select(group => new DayTotal(
                measure,
                today,
                group,
                levels.GetValueOrDefault(group) - recorded.GetValueOrDefault(group)
            ))
            .Where(change => change.Amount != 0)
            .ToList();
        if (changes.Count > 0)
        {
            await figures.AddAsync(changes, cancellationToken);
        }
    }
}
