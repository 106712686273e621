namespace Actors.TestSilo;

/// <summary>An alarm for testing reminders. It rings once when due and stores how many times it has rung.</summary>
[Alias("tests.alarm")]
public interface IAlarmGrain : IGrainWithStringKey
{
    /// <summary>Sets the alarm to ring after the given delay.</summary>
    [Alias("set"), Idempotent]
    Task SetAsync(TimeSpan dueTime);

    /// <summary>Returns how many times the alarm has rung.</summary>
    [Alias("rings"), Idempotent]
    Task<int> RingsAsync();
}

/// <summary>The persistent state of an alarm.</summary>
[GenerateSerializer, Alias("tests.alarm-state")]
public sealed class AlarmState
{
    [Id(0)]
    public int Rings { get; set; }

    /// <summary>When the alarm is due, or null after it has rung.</summary>
    [Id(1)]
    public DateTimeOffset? DueAt { get; set; }
}

/// <inheritdoc cref="IAlarmGrain"/>
/// <remarks>
/// The due time is in the state, and the reminder only triggers a check of it. The period is short because Orleans
/// does not retry a tick that failed or that fell due while no silo was running. The next tick catches up.
/// </remarks>
public sealed class AlarmGrain([PersistentState("alarm")] IPersistentState<AlarmState> state, TimeProvider time)
    : Grain,
        IAlarmGrain,
        IRemindable
{
    private const string Reminder = "alarm";

    /// <summary>The reminder period, which determines how soon a missed tick is caught up.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(5);

    public async Task SetAsync(TimeSpan dueTime)
    {
        await StoreAsync(new AlarmState { Rings = state.State.Rings, DueAt = time.GetUtcNow() + dueTime });
        await this.RegisterOrUpdateReminder(Reminder, dueTime, Period);
    }

    public Task<int> RingsAsync() => Task.FromResult(state.State.Rings);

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

        if (await this.GetReminder(Reminder) is { } reminder)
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
