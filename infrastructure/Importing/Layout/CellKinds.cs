namespace Actors.Importing;

/// <summary>Tells what kind of value a cell holds, in any language.</summary>
internal static class CellKinds
{
    public static bool IsNumber(string cell) => long.TryParse(cell, out _);

    public static bool IsEmail(string cell) => cell.Contains('@', StringComparison.Ordinal);

    public static bool IsText(string cell) => cell.Any(char.IsLetter) && !cell.Any(char.IsDigit) && !IsEmail(cell);

    /// <summary>Returns whether a text has several words and is capitalised as "Bertha von Suttner" is.</summary>
    public static bool IsFullName(string cell) =>
        IsText(cell)
        && cell.Split(' ') is [[var first, ..], .., [var last, ..]]
        && !char.IsLower(first)
        && !char.IsLower(last);
}
