namespace Actors.Printing;

/// <summary>The options for printing a file.</summary>
/// <param name="Pages">
/// Comma-separated, one-based page numbers and ranges, such as <c>1-5,3</c>. Any order and repeats are allowed. An
/// empty string selects all pages.
/// </param>
/// <param name="Copies">The number of copies, at least 1.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.options")]
public sealed record PrintOptions(string Pages, int Copies, bool TwoSided)
{
    /// <summary>Gets the default options: all pages, one copy, single-sided.</summary>
    public static PrintOptions Default { get; } = new("", 1, TwoSided: false);

    /// <summary>
    /// Returns these options with an empty page selection (all pages) replaced by a range, such as <c>1-12</c> for a
    /// document of 12 pages.
    /// </summary>
    /// <remarks>
    /// A terminal's PDF library can find more pages than the upload check did. The explicit range keeps the terminal
    /// from printing pages that were not charged.
    /// </remarks>
    public PrintOptions WithExplicitPages(int count)
    {
        if (Pages.Length > 0)
        {
            return this;
        }

        var lastPage = count.ToString(CultureInfo.InvariantCulture);
        return this with { Pages = count == 1 ? lastPage : $"1-{lastPage}" };
    }

    public PrintOptions With(PrintOptionsChange change) =>
        new(change.Pages ?? Pages, change.Copies ?? Copies, change.TwoSided ?? TwoSided);
}
