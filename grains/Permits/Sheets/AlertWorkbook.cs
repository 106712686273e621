using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Permits;

/// <summary>Exports alerts as an Excel workbook.</summary>
public static class AlertWorkbook
{
    /// <summary>The file name that work-in-france used. Clients rely on it, so it is not translated.</summary>
    public const string FileName = "WIF_dossiers-en-souffrance.xlsx";

    private static readonly (LocalizableText Title, int Width)[] s_columns =
    [
        (TranslatableIn("permit workbook", "ID"), 20),
        (TranslatableIn("permit workbook", "Group"), 20),
        (TranslatableIn("permit workbook", "Alert"), 60),
        (TranslatableIn("permit workbook", "Instructors"), 50),
        (TranslatableIn("permit workbook", "Link"), 75),
    ];

    /// <summary>Writes one row per alert, and continues on a new sheet when a sheet is full.</summary>
    public static Task WriteAsync(
        IAsyncEnumerable<PermitAlert> alerts,
        DossierLinks links,
        Language language,
        Stream output,
        CancellationToken cancellationToken
    ) => WriteAsync(alerts, links, language, Workbook.MaxRows, output, cancellationToken);

    /// <param name="maxRows">The number of rows in a full sheet, including its header.</param>
    internal static Task WriteAsync(
        IAsyncEnumerable<PermitAlert> alerts,
        DossierLinks links,
        Language language,
        int maxRows,
        Stream output,
        CancellationToken cancellationToken
    ) =>
        Workbook.WriteAsync(
            output,
            book => WriteSheetsAsync(book, alerts, links, language, maxRows, cancellationToken),
            complete: null,
            cancellationToken
        );

    private static async Task WriteSheetsAsync(
        Spreadsheet book,
        IAsyncEnumerable<PermitAlert> alerts,
        DossierLinks links,
        Language language,
        int maxRows,
        CancellationToken cancellationToken
    )
    {
        var text = book.AddStyle(Workbook.TextStyle);
        var link = book.AddStyle(Workbook.LinkStyle);
        var header = book.AddStyle(new Style { Font = { Bold = true } });
        var descriptions = Enum.GetValues<AlertCode>()
            .ToDictionary(code => code, code => language.Translate(AlertTexts.Describe(code)));
        var sheetCount = 0;
        await StartSheetAsync();
        await foreach (var alert in alerts.WithCancellation(cancellationToken))
        {
            if (book.NextRowNumber > maxRows)
            {
                await StartSheetAsync();
            }

            await book.AddRowAsync(
                [
                    Workbook.CreateTextCell(alert.Key, text),
                    Workbook.CreateTextCell(alert.Group.Label, text),
                    Workbook.CreateTextCell(descriptions[alert.Code], text),
                    Workbook.CreateTextCell(alert.Instructors, text),
                    Workbook.CreateLinkCell(links.GetUrl(alert.Key), link),
                ],
                cancellationToken
            );
        }

        async Task StartSheetAsync()
        {
            var sheet = new WorksheetOptions
            {
                FrozenRows = 1,
                AutoFilter = new AutoFilterOptions($"A1:E{Workbook.MaxRows}"),
            };
            for (var column = 0; column < s_columns.Length; column++)
            {
                sheet.Column(column + 1).Width = s_columns[column].Width;
            }

            sheetCount++;
            var sheetName = SheetNames.Create(language.P("permit workbook", "Open alerts"), sheetCount);
            await book.StartWorksheetAsync(sheetName, sheet, cancellationToken);
            await book.AddHeaderRowAsync(
                Array.ConvertAll(s_columns, column => language.Translate(column.Title)),
                header,
                cancellationToken
            );
        }
    }
}
