namespace Actors.Api.Printing;

/// <summary>The print totals for a period.</summary>
/// <param name="From">The first day of the period, as yyyy-MM-dd in Public:TimeZone.</param>
/// <param name="To">The last day of the period.</param>
/// <param name="Rows">One row per day, member, terminal or group, ordered by key. An empty key is first.</param>
/// <param name="IsCut">Whether rows may be missing because the limit of 10,000 rows was reached.</param>
/// <param name="Released">The part of the sheets that staff released beyond a limit, without refunded prints.</param>
/// <param name="Refunded">The part of the sheets that staff refunded, whenever they did.</param>
public sealed record PrintStatistics(
    PrintSumBy By,
    string From,
    string To,
    ImmutableArray<PrintStatisticsRow> Rows,
    long Prints,
    long Sheets,
    bool IsCut,
    long Released,
    long Refunded
)
{
    /// <summary>
    /// The first day from which the rows are complete, or null if they are for all days. Only those by member can be
    /// incomplete: a print that has lost its member counts under the empty key.
    /// </summary>
    public DateOnly? CompleteFrom { get; init; }

    /// <summary>Returns the rows as the exports list them: latest day or most sheets first.</summary>
    internal IEnumerable<PrintStatisticsRow> SortRows() =>
        By is PrintSumBy.Day ? Rows.Reverse() : Rows.OrderByDescending(row => row.Sheets);
}
