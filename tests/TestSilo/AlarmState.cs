namespace Actors.TestSilo;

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
