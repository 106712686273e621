namespace Actors.Api.Printing;

/// <summary>A period's prints by month, terminal and group. A refund counts in the month of its print.</summary>
/// <param name="From">The first day of the period, in Public:TimeZone.</param>
/// <param name="To">The last day of the period.</param>
/// <param name="Months">Every month from the period's first print to its last, oldest first.</param>
public sealed record PrintPeriodReport(
    DateOnly From,
    DateOnly To,
    PrintReportSection Total,
    ImmutableArray<PrintReportSection> Months
);

/// <summary>The totals of a month or of a whole period.</summary>
/// <param name="Month">The first day of the month, or null for the whole period.</param>
/// <param name="Terminals">The terminals that printed, with the most sheets first.</param>
/// <param name="Groups">The same prints by their sender's group at the time, with the most sheets first.</param>
public sealed record PrintReportSection(
    DateOnly? Month,
    ImmutableArray<PrintStatisticsRow> Terminals,
    ImmutableArray<PrintStatisticsRow> Groups
)
{
    public long Prints => Terminals.Sum(row => row.Prints);

    public long Sheets => Terminals.Sum(row => row.Sheets);

    /// <summary>The part of the sheets that staff released beyond a limit, without refunded prints.</summary>
    public long Released => Terminals.Sum(row => row.Released);

    /// <summary>The part of the sheets that staff refunded.</summary>
    public long Refunded => Terminals.Sum(row => row.Refunded);

    internal string GetTitle(Language language) =>
        Month is { } month ? language.FormatMonthTitle(month) : language.L("Total");
}
