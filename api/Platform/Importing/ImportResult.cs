using Actors.Importing;
using Actors.Spreadsheets;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Importing;

/// <summary>The result of an import or of its preview.</summary>
public sealed record ImportResult(ImportTable Table, IReadOnlyList<ImportRow> Rows)
{
    public IReadOnlyDictionary<ImportOutcome, int> Counts { get; } =
        Rows.CountBy(row => row.Outcome).OrderBy(count => count.Key).ToDictionary();

    public IReadOnlyList<ImportRow> RejectedRows { get; } = [.. Rows.Where(row => row.Problem is not null)];

    public IReadOnlyList<ImportRow> RowsWithWarnings { get; } = [.. Rows.Where(row => !row.Warnings.IsEmpty)];

    /// <summary>The ID with which the import can be undone, or null.</summary>
    public Guid? Id { get; init; }

    /// <summary>The first stored records that the file does not list, or null if they are not reported.</summary>
    public ListPage<ExistingRecord>? Missing { get; init; }

    /// <summary>Reads all of <see cref="Missing"/>, which can be costly.</summary>
    public Func<CancellationToken, Task<IReadOnlyList<ExistingRecord>>>? ListAllMissing { get; init; }

    /// <summary>The number of stored records that are blocked because the file does not list them.</summary>
    public int BlockedWithoutRow { get; init; }

    /// <summary>The questions that the file raises, with their answers.</summary>
    public IReadOnlyList<ImportQuestion> Questions { get; init; } = [];

    /// <summary>The guessable barcodes of the rows that are imported, or null if there are none.</summary>
    public GuessableBarcodes? GuessableBarcodes { get; init; }

    /// <summary>How the import reads the columns whose fields do not say so, by column number.</summary>
    public IReadOnlyDictionary<int, LocalizableText> ColumnReadings { get; init; } =
        ImmutableDictionary<int, LocalizableText>.Empty;

    /// <summary>Masks a text of a row if it repeats a secret, as the link to a ticket does.</summary>
    public Func<SheetRow, string, string> MaskSecrets { get; init; } = (_, text) => text;

    /// <summary>Returns a cell as the console may show it.</summary>
    /// <remarks>A column that was detected as secret stays masked when it is not imported.</remarks>
    internal string ShowCell(SheetRow row, int column)
    {
        var detected = Table.DetectedColumns.FirstOrDefault(pair => pair.Key.IsSecret).Value;
        if (column == Table.SecretColumn || column == detected)
        {
            return ImportTable.Mask(row[column]);
        }

        var text = MaskSecrets(row, row[column]);
        if (detected != Table.SecretColumn && row[detected] is { Length: > 0 } secret)
        {
            text = text.Replace(secret, ImportTable.Mask(secret), StringComparison.OrdinalIgnoreCase);
        }

        return ColumnText.Truncate(text);
    }

    /// <summary>
    /// Writes the rejected rows and their errors to an XLSX file that the user can correct and import again. Unlike
    /// CSV, XLSX keeps leading zeros and does not turn text into formulas.
    /// </summary>
    internal async Task<Stream> ExportRejectedRowsAsync(Language language, CancellationToken cancellationToken)
    {
        var file = new MemoryStream();
        await Workbook.WriteAsync(
            file,
            async book =>
            {
                var options = new WorksheetOptions { FrozenRows = 1 };
                options.Column(2).Width = 70;
                await book.StartWorksheetAsync(
                    SheetNames.Create(language.P("worksheet name", "Rejected rows")),
                    options,
                    cancellationToken
                );
                var style = book.AddStyle(Workbook.TextStyle);
                var rows = RejectedRows
                    .DistinctBy(row => row.Source.Line)
                    .Select(row =>
                        (string[])
                            [$"{row.Source.Line}", language.TranslatePlain(row.Problem!.Text), .. GetCells(row.Source)]
                    );
                string[] header = [language.L("Line"), language.L("Problem"), .. Table.Headers];
                foreach (var row in rows.Prepend(header))
                {
                    await book.AddRowAsync(
                        Array.ConvertAll(row, text => Workbook.CreateTextCell(text, style)),
                        cancellationToken
                    );
                }
            },
            complete: null,
            cancellationToken
        );
        file.Position = 0;
        return file;
    }

    /// <remarks>
    /// A secret is not masked, because the file only returns the user's own upload and must be importable again.
    /// </remarks>
    private ImmutableArray<string> GetCells(SheetRow row)
    {
        var column = Table.SecretColumn;
        var secret = Workbook.RemoveInvalidXmlChars(row.GetExactText(column));
        return secret.Length == 0 ? row.Cells : row.Cells.SetItem(column - 1, secret);
    }
}
