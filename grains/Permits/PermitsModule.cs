namespace Actors.Permits;

/// <summary>Identifies the permits module, for code that asks whether it is switched on.</summary>
public static class PermitsModule
{
    public static ProductModule Product { get; } = new("permits");
}
