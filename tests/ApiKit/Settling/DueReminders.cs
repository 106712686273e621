namespace Actors.ApiKit;

/// <summary>
/// Delivers the ticks of the stored reminders. Orleans' service still validates and stores them, but it cannot say
/// whether it has delivered all that are due.
/// </summary>
/// <remarks>
/// As in Orleans, ticks before the host's start are lost, and several missed ticks are delivered once.
/// </remarks>
internal sealed class DueReminders(IReminderTable table, IGrainFactory grains, TimeProvider time)
{
    private readonly DateTime _startedAt = time.GetUtcNow().UtcDateTime;
    private readonly HashSet<(GrainId Grain, string Name, DateTime Tick)> _delivered = [];

    /// <summary>Delivers the earliest due tick. Returns false if there is none.</summary>
    public async Task<bool> TryDeliverNextAsync()
    {
        var now = time.GetUtcNow().UtcDateTime;
        var wholeRing = await table.ReadRows(begin: 0, end: 0);
        foreach (var reminder in wholeRing.Reminders.Where(row => row.StartAt <= now).OrderBy(row => row.StartAt))
        {
            var tick = now.AddTicks(-((now - reminder.StartAt).Ticks % reminder.Period.Ticks));
            if (tick >= _startedAt && _delivered.Add((reminder.GrainId, reminder.ReminderName, tick)))
            {
                // As in Orleans, a failed tick waits for the next period.
                await grains
                    .GetGrain<IRemindable>(reminder.GrainId)
                    .ReceiveReminder(reminder.ReminderName, new TickStatus(reminder.StartAt, reminder.Period, now))
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return true;
            }
        }

        return false;
    }

    /// <summary>The clock for Orleans' reminder service. It tells the host's time, and its timers never fire.</summary>
    public sealed class ServiceClock(TimeProvider host) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => host.GetUtcNow();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            new FakeTimeProvider().CreateTimer(callback, state, dueTime, period);
    }
}
