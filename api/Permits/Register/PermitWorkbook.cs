using Actors.Importing;
using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Permits;

/// <summary>Exports permits as an Excel workbook that can be imported again.</summary>
/// <remarks>Every cell is text, because a mail merge drops the formats of dates and numbers.</remarks>
internal sealed class PermitWorkbook(IAsyncEnumerable<PermitResponse> permits, Language language)
{
    private const int ColumnWidth = 26;

    public Task WriteAsync(Stream output, CancellationToken cancellationToken) =>
        Workbook.WriteAsync(
            output,
            book => WriteSheetAsync(book, cancellationToken),
            complete: null,
            cancellationToken
        );

    private (ImportField Field, Func<PermitResponse, string?> Read)[] ListColumns() =>
        [
            (PermitColumns.Number, permit => $"{permit.Number:D6}"),
            (PermitColumns.Reference, permit => permit.Reference),
            (PermitColumns.LastName, permit => permit.LastName),
            (PermitColumns.FirstName, permit => permit.FirstName),
            (PermitColumns.BirthDate, permit => Format(permit.BirthDate)),
            (PermitColumns.Starts, permit => Format(permit.Starts)),
            (PermitColumns.Ends, permit => Format(permit.Ends)),
            (PermitColumns.Purpose, permit => permit.Purpose),
            (PermitColumns.Siret, permit => permit.Siret),
            (ExportedPermitColumns.Status, permit => language.GetStatusName(permit.Status)),
            (ExportedPermitColumns.CheckCode, permit => permit.CheckCode),
            (ExportedPermitColumns.CheckUrl, permit => permit.CheckUrl),
            (ExportedPermitColumns.Source, permit => permit.IsManual ? null : permit.Id),
        ];

    private string? Format(DateOnly? date) => date is { } day ? language.FormatDate(day) : null;

    private async Task WriteSheetAsync(Spreadsheet book, CancellationToken cancellationToken)
    {
        var columns = ListColumns();
        var sheet = new WorksheetOptions { FrozenRows = 1 };
        for (var number = 1; number <= columns.Length; number++)
        {
            sheet.Column(number).Width = ColumnWidth;
        }

        var text = book.AddStyle(Workbook.TextStyle);
        var bold = book.AddStyle(new Style { Font = { Bold = true } });
        var headers = Array.ConvertAll(columns, column => language.Translate(column.Field.Label));
        await book.StartWorksheetAsync(SheetNames.Create(language.L("Permits"), 1), sheet, cancellationToken);
        await book.AddHeaderRowAsync(headers, bold, cancellationToken);
        await foreach (var permit in permits.WithCancellation(cancellationToken))
        {
            var cells = Array.ConvertAll(columns, column => Workbook.CreateTextCell(column.Read(permit) ?? "", text));
            await book.AddRowAsync(cells, cancellationToken);
        }
    }
}
