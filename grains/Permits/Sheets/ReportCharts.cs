using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Drawing.Charts;
using DocumentFormat.OpenXml.Packaging;
using A = DocumentFormat.OpenXml.Drawing;
using S = DocumentFormat.OpenXml.Spreadsheet;
using Xdr = DocumentFormat.OpenXml.Drawing.Spreadsheet;

namespace Actors.Permits;

/// <summary>Adds bar charts to the first sheet of a finished workbook.</summary>
internal static class ReportCharts
{
    private const string BarColor = "0B3F46";
    private const uint PaperSizeA4 = 9;

    public static void AddToWorkbook(Stream file, IEnumerable<BarChart> charts, Language language)
    {
        using var document = SpreadsheetDocument.Open(file, isEditable: true);
        var book = document.WorkbookPart!;
        var sheet = book.Workbook!.Descendants<S.Sheet>().First();
        var part = (WorksheetPart)book.GetPartById(sheet.Id!.Value!);
        var drawings = part.AddNewPart<DrawingsPart>();
        drawings.WorksheetDrawing = new Xdr.WorksheetDrawing();
        foreach (var (index, chart) in charts.Index())
        {
            var chartPart = drawings.AddNewPart<ChartPart>();
            chartPart.ChartSpace = new ChartSpace(
                new RoundedCorners { Val = false },
                CreateChart(chart, $"'{sheet.Name}'!", language)
            );
            var anchor = CreateAnchor(chart, (uint)index + 1, drawings.GetIdOfPart(chartPart), language);
            drawings.WorksheetDrawing.Append(anchor);
        }

        // Print on A4 paper, scaled to the page width.
        part.Worksheet!.SheetProperties = new S.SheetProperties
        {
            PageSetupProperties = new S.PageSetupProperties { FitToPage = true },
        };
        part.Worksheet.Append(
            new S.PageMargins
            {
                Left = 0.5,
                Right = 0.5,
                Top = 0.5,
                Bottom = 0.5,
                Header = 0.3,
                Footer = 0.3,
            },
            new S.PageSetup { PaperSize = PaperSizeA4, FitToHeight = 0 },
            new S.Drawing { Id = part.GetIdOfPart(drawings) }
        );
    }

    private static Xdr.TwoCellAnchor CreateAnchor(BarChart chart, uint number, string id, Language language) =>
        new(
            new Xdr.FromMarker(
                new Xdr.ColumnId($"{chart.LeftColumn}"),
                new Xdr.ColumnOffset("0"),
                new Xdr.RowId($"{chart.TopRow}"),
                new Xdr.RowOffset("0")
            ),
            new Xdr.ToMarker(
                new Xdr.ColumnId($"{chart.RightColumn}"),
                new Xdr.ColumnOffset("0"),
                new Xdr.RowId($"{chart.BottomRow}"),
                new Xdr.RowOffset("0")
            ),
            new Xdr.GraphicFrame(
                new Xdr.NonVisualGraphicFrameProperties(
                    new Xdr.NonVisualDrawingProperties
                    {
                        Id = number + 1,
                        Name = language.P("permit workbook", "Chart {number}", number),
                        Description = chart.Title,
                    },
                    new Xdr.NonVisualGraphicFrameDrawingProperties()
                ),
                new Xdr.Transform(new A.Offset { X = 0, Y = 0 }, new A.Extents { Cx = 0, Cy = 0 }),
                new A.Graphic(
                    new A.GraphicData(new ChartReference { Id = id })
                    {
                        Uri = "http://schemas.openxmlformats.org/drawingml/2006/chart",
                    }
                )
            )
            {
                Macro = "",
            },
            new Xdr.ClientData()
        );

    private static Chart CreateChart(BarChart chart, string sheetPrefix, Language language)
    {
        var bars = new BarChartSeries(
            new DocumentFormat.OpenXml.Drawing.Charts.Index { Val = 0 },
            new Order { Val = 0 },
            new ChartShapeProperties(new A.SolidFill(new A.RgbColorModelHex { Val = BarColor })),
            new InvertIfNegative { Val = false },
            new DataLabels(
                new ShowLegendKey { Val = false },
                new ShowValue { Val = true },
                new ShowCategoryName { Val = false },
                new ShowSeriesName { Val = false },
                new ShowPercent { Val = false },
                new ShowBubbleSize { Val = false }
            ),
            new CategoryAxisData(
                new StringReference(
                    new Formula(sheetPrefix + chart.LabelCellRange),
                    new StringCache(CreatePoints<StringPoint>(chart, bar => bar.Label))
                )
            ),
            new Values(
                new NumberReference(
                    new Formula(sheetPrefix + chart.ValueCellRange),
                    new NumberingCache(
                        CreatePoints<NumericPoint>(chart, bar => bar.Value.ToString(CultureInfo.InvariantCulture))
                    )
                )
            )
        );
        // The category axis is reversed (MaxMin) so that the bars appear in the same order as the cells.
        return new Chart(
            new Title(
                new ChartText(
                    new RichText(
                        new A.BodyProperties(),
                        new A.Paragraph(
                            new A.Run(
                                new A.RunProperties
                                {
                                    Language = language.Code,
                                    FontSize = 1200,
                                    Bold = true,
                                },
                                new A.Text(chart.Title)
                            )
                        )
                    )
                ),
                new Overlay { Val = false }
            ),
            new AutoTitleDeleted { Val = false },
            new PlotArea(
                new Layout(),
                new DocumentFormat.OpenXml.Drawing.Charts.BarChart(
                    new BarDirection { Val = BarDirectionValues.Bar },
                    new BarGrouping { Val = BarGroupingValues.Clustered },
                    new VaryColors { Val = false },
                    bars,
                    new GapWidth { Val = 60 },
                    new AxisId { Val = 1 },
                    new AxisId { Val = 2 }
                ),
                new CategoryAxis(
                    new AxisId { Val = 1 },
                    new Scaling(new Orientation { Val = OrientationValues.MaxMin }),
                    new Delete { Val = false },
                    new AxisPosition { Val = AxisPositionValues.Left },
                    new MajorTickMark { Val = TickMarkValues.None },
                    new MinorTickMark { Val = TickMarkValues.None },
                    new TickLabelPosition { Val = TickLabelPositionValues.NextTo },
                    new CrossingAxis { Val = 2 }
                ),
                new ValueAxis(
                    new AxisId { Val = 2 },
                    new Scaling(new MinAxisValue { Val = 0 }),
                    new Delete { Val = true },
                    new AxisPosition { Val = AxisPositionValues.Top },
                    new NumberingFormat { FormatCode = "0", SourceLinked = false },
                    new CrossingAxis { Val = 1 }
                )
            ),
            new PlotVisibleOnly { Val = true },
            new DisplayBlanksAs { Val = DisplayBlanksAsValues.Gap }
        );
    }

    private static IEnumerable<OpenXmlElement> CreatePoints<TPoint>(
        BarChart chart,
        Func<(string Label, long Value), string> text
    )
        where TPoint : OpenXmlElement, new() =>
        [
            new PointCount { Val = (uint)chart.Bars.Length },
            .. chart.Bars.Select(
                (bar, index) =>
                {
                    var point = new TPoint();
                    point.SetAttribute(new OpenXmlAttribute("idx", "", $"{index}"));
                    point.Append(new NumericValue(text(bar)));
                    return point;
                }
            ),
        ];
}
