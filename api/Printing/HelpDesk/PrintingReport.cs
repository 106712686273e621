using Actors.Api.Reports;

namespace Actors.Api.Printing;

/// <summary>Printing's part of the report of a period.</summary>
internal sealed class PrintingReport : IModuleReport
{
    public ProductModule Product => PrintingGrainModule.Product;

    public LocalizableText Title { get; } = TranslatableIn("menu section", "Printing");

    public IReadOnlyList<ReportFigure> Figures { get; } = ListFigures(PrintMeasures.ByTerminal);

    public IReadOnlyList<ReportBreakdown> Breakdowns { get; } =
    [
        new(PrintMeasures.ByTerminal.Kind, Translatable("Print terminal"), ListFigures(PrintMeasures.ByTerminal))
        {
            Describe = _ => Translatable("Removed print terminal"),
        },
        new(PrintMeasures.ByGroup.Kind, Translatable("Group"), ListFigures(PrintMeasures.ByGroup))
        {
            Describe = DescribeGroup,
        },
    ];

    private static ReportFigure[] ListFigures(PrintMeasures measures) =>
        [
            new("sheets", Translatable("Sheets"), measures.Sheets),
            new("refunded", Translatable("Of which refunded"), measures.Refunded),
            new("released", Translatable("Of which released"), measures.Released),
            new("prints", Translatable("Prints"), measures.Prints),
        ];

    private static LocalizableText? DescribeGroup(string key) =>
        key switch
        {
            "" => Translatable("No member"),
            _ when key == $"{PrintGroups.None}" => Translatable("Members without a group"),
            _ when key == $"{PrintGroups.Guests}" => TranslatableIn("printing", "Guests"),
            _ => null,
        };
}
