namespace Actors.Printing;

/// <summary>Identifies the printing module, for code that asks whether it is switched on.</summary>
public static class PrintingModule
{
    public static ProductModule Product { get; } = new("printing");
}
