using System.Text.Json.Serialization;

namespace Actors.Printing;

/// <summary>The options for printing a file.</summary>
/// <param name="Pages">
/// Comma-separated, one-based page numbers and ranges, such as <c>1-5,3</c>. Any order and repeats are allowed. An
/// empty string selects all pages.
/// </param>
/// <param name="Copies">The number of copies, at least 1.</param>
/// <param name="Colour">True for colour and false for black and white. Absent if no choice was made.</param>
/// <param name="ShortEdge">Whether a two-sided sheet flips on its short edge. Absent for the long edge.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.options")]
public sealed record PrintOptions(
    string Pages,
    int Copies,
    bool TwoSided,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? Colour = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool ShortEdge = false
)
{
    /// <summary>Gets the default options: all pages, one copy, single-sided.</summary>
    public static PrintOptions Default { get; } = new("", 1, TwoSided: false);

    /// <summary>
    /// Returns a copy in which "all pages" (an empty selection) is written as a range. For a document of 12 pages, the
    /// range is <c>1-12</c>.
    /// </summary>
    /// <remarks>
    /// The quota is charged for the pages that Actors counted at upload. A terminal's PDF library may find more pages
    /// in the same file. The explicit range stops the terminal from printing those.
    /// </remarks>
    public PrintOptions WithExplicitPages(int pageCount)
    {
        if (Pages.Length > 0)
        {
            return this;
        }

        var lastPage = pageCount.ToString(CultureInfo.InvariantCulture);
        return this with { Pages = pageCount == 1 ? lastPage : $"1-{lastPage}" };
    }

    /// <summary>
    /// Returns a copy with the changed options. Options that are null in the change keep their values.
    /// </summary>
    public PrintOptions With(PrintOptionsChange change) =>
        new(
            change.Pages ?? Pages,
            change.Copies ?? Copies,
            change.TwoSided ?? TwoSided,
            change.Colour ?? Colour,
            change.ShortEdge ?? ShortEdge
        );

    /// <summary>Returns the options that a printer applies: those that it lacks are turned off.</summary>
    /// <param name="printer">
    /// Null if the terminal has not reported its abilities. It is then trusted to print two-sided, and gets no colour
    /// or edge option, because print-api's protocol has neither.
    /// </param>
    public PrintOptions LimitTo(PrinterAbilities? printer) =>
        this with
        {
            TwoSided = TwoSided && (printer?.TwoSided ?? true),
            Colour = printer?.Colour is { } hasColour ? hasColour && (Colour ?? true) : null,
            ShortEdge = ShortEdge && TwoSided && printer is { TwoSided: true },
        };
}
