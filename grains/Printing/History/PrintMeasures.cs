namespace Actors.Printing;

/// <summary>The names of the totals by which prints are counted, for one kind of dimension. They are stored.</summary>
/// <param name="Kind">What the dimension is. <see cref="Totals.Name"/> has the names under it.</param>
/// <param name="Released">The sheets that were printed beyond a limit and not refunded.</param>
/// <param name="Refunded">The sheets of the prints that were refunded, whenever that was.</param>
public sealed record PrintMeasures(string Kind, string Prints, string Sheets, string Released, string Refunded)
{
    /// <summary>The dimension is the terminal's ID.</summary>
    public static PrintMeasures ByTerminal { get; } =
        new("terminal", "printing.prints", "printing.sheets", "printing.released", "printing.refunded");

    /// <summary>The same prints by their <see cref="PrintGroups"/>. The dimension is empty for no member.</summary>
    public static PrintMeasures ByGroup { get; } =
        new(
            "group",
            "printing.group-prints",
            "printing.group-sheets",
            "printing.group-released",
            "printing.group-refunded"
        );

    internal IEnumerable<string> All => [Prints, Sheets, Released, Refunded];
}
