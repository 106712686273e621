namespace Actors.TestSilo;

/// <inheritdoc cref="IAlarmGrain"/>
/// <remarks>
/// The grain stores its due time, and a periodic reminder checks whether that time has passed. The reminder's period is
/// short, because Orleans does not repeat a failed or missed tick: the alarm must wait for the next one.
/// </remarks>
public sealed class AlarmGrain([PersistentState("alarm")] IPersistentState<AlarmState> state, TimeProvider time)
    : Grain,
        IAlarmGrain,
        IRemindable
{
    private const string ReminderName = "alarm";

    /// <summary>The reminder period. After a missed tick, the alarm rings at most this much later.</summary>
    public static readonly TimeSpan ReminderPeriod = TimeSpan.FromSeconds(5);

    public async Task SetAsync(TimeSpan dueTime)
    {
        await StoreAsync(new AlarmState { Rings = state.State.Rings, DueAt = time.GetUtcNow() + dueTime });
        await this.RegisterOrUpdateReminder(ReminderName, dueTime, ReminderPeriod);
    }

    public Task<int> GetRingCountAsync() => Task.FromResult(state.State.Rings);

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        if (state.State.DueAt > time.GetUtcNow())
        {
            return;
        }

        if (state.State.DueAt is not null)
        {
            await StoreAsync(new AlarmState { Rings = state.State.Rings + 1 });
        }

        if (await this.GetReminder(ReminderName) is { } reminder)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    // After a failed write the stored state is unknown, so deactivate and let the next activation reload it.
    private async Task StoreAsync(AlarmState next)
    {
        try
        {
            state.State = next;
            await state.WriteStateAsync();
        }
        catch
        {
            DeactivateOnIdle();
            throw;
        }
    }
}
