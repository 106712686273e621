using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Permits;

/// <summary>Exports alerts as an Excel workbook.</summary>
public static class AlertSheet
{
    public const string FileName = "WIF_dossiers-en-souffrance.xlsx";

    private const string SheetName = "Dossiers en souffrance";
    private static readonly (string Title, int Width)[] s_columns =
    [
        ("Identifiant", 20),
        ("Groupe", 20),
        ("Alerte", 60),
        ("Instructeurs", 50),
        ("Lien", 75),
    ];

    /// <summary>Writes one row per alert, and continues on a new sheet when a sheet is full.</summary>
    public static Task WriteAsync(
        IAsyncEnumerable<PermitAlert> alerts,
        Stream output,
        CancellationToken cancellationToken
    ) =>
        Workbook.WriteAsync(
            output,
            book => WriteAsync(book, alerts, cancellationToken),
            complete: null,
            cancellationToken
        );

    private static async Task WriteAsync(
        Spreadsheet book,
        IAsyncEnumerable<PermitAlert> alerts,
        CancellationToken cancellationToken
    )
    {
        var text = book.AddStyle(Workbook.Text);
        var link = book.AddStyle(Workbook.Link);
        var header = book.AddStyle(new Style { Font = { Bold = true } });
        var sheetCount = 0;
        await StartSheetAsync();
        await foreach (var alert in alerts.WithCancellation(cancellationToken))
        {
            if (book.NextRowNumber > Workbook.MaxRows)
            {
                await StartSheetAsync();
            }

            await book.AddRowAsync(
                [
                    Workbook.CreateTextCell(alert.Key, text),
                    Workbook.CreateTextCell(alert.Group.Label, text),
                    Workbook.CreateTextCell(AlertTexts.GetFrenchDescription(alert.Code), text),
                    Workbook.CreateTextCell(alert.Instructors, text),
                    Workbook.CreateLinkCell(DossierLinks.GetUrl(alert.Key), link),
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
            var sheetName = sheetCount == 1 ? SheetName : $"{SheetName} ({sheetCount})";
            await book.StartWorksheetAsync(sheetName, sheet, cancellationToken);
            await book.AddHeaderRowAsync(
                Array.ConvertAll(s_columns, column => column.Title),
                header,
                cancellationToken
            );
        }
    }
}
