namespace Actors.Importing;

/// <summary>The limits that both reading and importing a sheet observe.</summary>
public static class SheetLimits
{
    public const int MaxRows = 100_000;
    public const int MaxHeaderLine = 30;
    public const int MaxCellLength = 32_767;
}
