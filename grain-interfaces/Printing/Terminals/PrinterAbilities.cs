namespace Actors.Printing;

/// <summary>What the printer attached to a terminal can do.</summary>
/// <param name="TwoSided">Whether it prints on both sides of a sheet.</param>
/// <param name="Colour">
/// True if it prints in colour or in black and white, as the job asks. False if it prints only in black and white. Null
/// if the terminal cannot tell or cannot choose.
/// </param>
/// <param name="PaperSizes">IPP media names, such as <c>iso_a4_210x297mm</c>, with the default first.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.printer-abilities")]
public sealed record PrinterAbilities(bool TwoSided, bool? Colour, ImmutableArray<string> PaperSizes)
{
    /// <summary>Compares by value, including the paper sizes.</summary>
    public bool IsSameAs(PrinterAbilities? other) =>
        other is not null
        && TwoSided == other.TwoSided
        && Colour == other.Colour
        && PaperSizes.SequenceEqual(other.PaperSizes, StringComparer.Ordinal);
}
