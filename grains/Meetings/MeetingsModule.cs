namespace Actors.Meetings;

/// <summary>Identifies the meetings module, for code that asks whether it is switched on.</summary>
public static class MeetingsModule
{
    public static ProductModule Product { get; } = new("meetings");
}
