namespace Actors.Api.Importing;

/// <summary>The limits that XLSX and XLS files share, each with the refusal that names it.</summary>
internal static class WorkbookLimits
{
    private const int MaxSheets = 30;

    /// <summary>ExcelDataReader keeps all styles, column widths and merged ranges in memory.</summary>
    private const int MaxFormats = 500_000;

    /// <summary>ExcelDataReader keeps all shared strings in memory.</summary>
    private const int MaxSharedStrings = 2_000_000;

    private static readonly LocalizableText s_tooManySheets = Translatable(
        "The workbook has more than {max} sheets. Copy the table into a new workbook.",
        MaxSheets
    );

    private static readonly LocalizableText s_tooManyFormats = Translatable(
        "The workbook has more than {max} styles and merged ranges. Save the table as CSV.",
        MaxFormats
    );

    private static readonly LocalizableText s_tooManySharedStrings = Translatable(
        "The workbook has more than {max} different texts. Save the table as CSV.",
        MaxSharedStrings
    );

    /// <summary>The refusal of what no spreadsheet program writes, and would be slow to read.</summary>
    public static LocalizableText TooComplex { get; } =
        Translatable("The workbook’s structure or formatting is too complex to read. Save the table as CSV.");

    public static void CheckSheets(int count) => SheetReader.EnsureWithinLimit(count <= MaxSheets, s_tooManySheets);

    public static void CheckFormats(int count) => SheetReader.EnsureWithinLimit(count <= MaxFormats, s_tooManyFormats);

    public static void CheckSharedStrings(long count) =>
        SheetReader.EnsureWithinLimit(count <= MaxSharedStrings, s_tooManySharedStrings);
}
