namespace Actors.Permits;

/// <summary>A bar chart whose data comes from cells on the same sheet.</summary>
/// <param name="LeftColumn">The zero-based column of the left edge.</param>
/// <param name="TopRow">The zero-based row of the top edge.</param>
/// <param name="LabelCellRange">The cell range of the bar labels, such as <c>$B$17:$B$26</c>.</param>
/// <param name="ValueCellRange">The cell range of the bar values.</param>
/// <param name="Bars">
/// A copy of the labels and values in those cells. Some spreadsheet viewers draw the chart from this copy.
/// </param>
internal sealed record BarChart(
    string Title,
    int LeftColumn,
    int TopRow,
    int RightColumn,
    int BottomRow,
    string LabelCellRange,
    string ValueCellRange,
    ImmutableArray<(string Label, long Value)> Bars
);
