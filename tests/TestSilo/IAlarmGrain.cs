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
    Task<int> GetRingCountAsync();
}
