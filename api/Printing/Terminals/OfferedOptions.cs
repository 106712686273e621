namespace Actors.Api.Printing;

/// <summary>The print options that can be offered before the user has chosen a terminal.</summary>
/// <param name="TwoSided">How many terminals print on both sides of a sheet.</param>
/// <param name="Colour">How many terminals let the user choose between colour and black and white.</param>
/// <param name="Annotations">How many terminals print form fields and comments as the preview shows them.</param>
public sealed record OfferedOptions(OptionSupport TwoSided, OptionSupport Colour, OptionSupport Annotations)
{
    /// <remarks>Until a terminal has connected, these are the options of a terminal that reports nothing.</remarks>
    internal static OfferedOptions From(PrinterCounts counts) =>
        counts.Terminals == 0
            ? new(OptionSupport.All, OptionSupport.None, OptionSupport.None)
            : new(
                GetSupport(counts.TwoSided, counts.Terminals),
                GetSupport(counts.Colour, counts.Terminals),
                GetSupport(counts.Annotations, counts.Terminals)
            );

    private static OptionSupport GetSupport(long supporting, long terminals)
    {
        if (supporting == 0)
        {
            return OptionSupport.None;
        }

        return supporting < terminals ? OptionSupport.Some : OptionSupport.All;
    }
}
