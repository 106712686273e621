namespace Actors.Tallying;

/// <summary>Identifies the events module, for code that asks whether it is switched on.</summary>
public static class TallyingModule
{
    public static ProductModule Product { get; } = new("events");
}
