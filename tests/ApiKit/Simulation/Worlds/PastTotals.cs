using Actors.Api.Reports;

namespace Actors.ApiKit.Simulation;

/// <summary>
/// Checks that, once a day is over, its totals change only through a late fact or a correction of that day. A step says
/// which days it may change, and <see cref="World.UnfinishedDays"/> has those whose facts are still to come.
/// </summary>
internal sealed class PastTotals(World world)
{
    private const string StaysPut = "totals: a day that is over changes only by a late fact or a correction";
    private const string Restored = "totals: a restore brings back those of the backup";

    private readonly HashSet<DateOnly> _corrected = [];
    private readonly HashSet<DateOnly> _withdrawnSinceBackup = [];
    private DateOnly? _firstMonth;
    private Reading? _last;
    private Reading? _backup;

    /// <summary>Allows the current step to change the totals of these days.</summary>
    public void MayCorrect(params IEnumerable<DateOnly> days) => _corrected.UnionWith(days);

    /// <summary>Allows the current step to change the totals of the day of a time.</summary>
    public void MayCorrect(DateTimeOffset time) => _corrected.Add(world.GetDay(time));

    /// <summary>Allows a correction that a restore repeats, as docs/reference/backups.md lists them.</summary>
    public void MayWithdraw(params DateOnly[] days)
    {
        _corrected.UnionWith(days);
        _withdrawnSinceBackup.UnionWith(days);
    }

    /// <param name="step">The step that has just run, or null at the start.</param>
    public async Task CheckAsync(Step? step)
    {
        var current = await ReadAsync();
        if (step is Restore)
        {
            _corrected.UnionWith(_withdrawnSinceBackup);
            Compare(Restored, _backup!, current, lastDay: current.Today);
        }
        else if (_last is not null)
        {
            // A time zone further west can make the last day begin again.
            var firstOpenDay = new[] { _last.Today, world.GetDay(_last.At) }.Min();
            Compare(StaysPut, _last, current, lastDay: firstOpenDay.AddDays(-1));
        }

        if (step is BackUp)
        {
            _backup = current;
            _withdrawnSinceBackup.Clear();
        }

        _last = current;
        _corrected.Clear();
    }

    private static DateOnly GetMonth(DateOnly day) => new(day.Year, day.Month, 1);

    private static IEnumerable<string> ListChanges(
        Dictionary<Key, string> before,
        Dictionary<Key, string> after,
        Func<Key, bool> isFixed
    ) =>
        from key in before.Keys.Union(after.Keys).Where(isFixed)
        let was = before.GetValueOrDefault(key, "0")
        let now = after.GetValueOrDefault(key, "0")
        where was != now
        select $"{key.Name} of {key.Day:O}: {was} became {now}";

    /// <remarks>A correction can change a backlog, and so the figures of every later month.</remarks>
    private void Compare(string invariant, Reading before, Reading after, DateOnly lastDay)
    {
        var excused = _corrected.Union(before.UnfinishedDays).ToList();
        var days = ListChanges(before.Days, after.Days, key => key.Day <= lastDay && !excused.Contains(key.Day));
        var months = ListChanges(before.Months, after.Months, key =>
            before.Months.ContainsKey(key)
            && after.Months.ContainsKey(key)
            && !excused.Exists(day => GetMonth(day) <= key.Day)
        );
        var changes = days.Concat(months).ToList();
        Invariant.Holds(invariant, changes.Count == 0, string.Join('\n', changes));
    }

    private async Task<Reading> ReadAsync()
    {
        foreach (var report in world.Get<IEnumerable<IModuleReport>>())
        {
            await report.CatchUpAsync(World.Cancellation);
        }

        var at = world.Now;
        var today = world.GetDay(at);
        _firstMonth ??= GetMonth(today);
        var measures = await world
            .Get<Tables>()
            .ListAsync<string>("SELECT DISTINCT measure FROM total", new { }, World.Cancellation);
        var totals = await world
            .Get<TotalReader>()
            .ListDaysAsync(
                measures.Except(world.BookkeepingMeasures),
                new(DateOnly.MinValue, DateOnly.MaxValue),
                World.Cancellation
            );
        return new(
            at,
            today,
            totals.ToDictionary(
                total => new Key(total.Day, $"{total.Measure} {total.Dimension}".Trim()),
                total => $"{total.Amount}"
            ),
            await ReadMonthsAsync(new(_firstMonth.Value, GetMonth(today).AddDays(-1))),
            [.. world.UnfinishedDays]
        );
    }

    /// <summary>Reads the report, which also has the figures that are no sum of days, such as a median.</summary>
    private async Task<Dictionary<Key, string>> ReadMonthsAsync(ReportPeriod finished)
    {
        if (finished.To < finished.From)
        {
            return [];
        }

        var values =
            from figure in await ReportedFigure.ReadAsync(world.Staff, finished)
            from month in figure.Months
            select KeyValuePair.Create(new Key(month.Key, $"{figure.Name} in the month"), $"{month.Value}");
        return values.ToDictionary();
    }

    private readonly record struct Key(DateOnly Day, string Name);

    /// <param name="Months">The report's figures, by the first day of each month that has ended in the history.</param>
    private sealed record Reading(
        DateTimeOffset At,
        DateOnly Today,
        Dictionary<Key, string> Days,
        Dictionary<Key, string> Months,
        List<DateOnly> UnfinishedDays
    );
}
