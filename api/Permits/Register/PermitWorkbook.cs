using Actors.Importing;
using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Permits;

/// <summary>Exports permits as an Excel workbook that can be imported again.</summary>
/// <remarks>
/// Numbers are text, so that they keep their leading zeros. The dates are those of the last term, as in the list. Dates
/// that span several terms would merge them in an import.
/// </remarks>
internal sealed class PermitWorkbook(
    IAsyncEnumerable<PermitResponse> permits,
    IReadOnlyList<OfficeDetail> details,
    bool usesKinds,
    bool usesDossiers,
    Language language
)
{
    private const int ColumnWidth = 26;

    public Task WriteAsync(Stream output, CancellationToken cancellationToken) =>
        Workbook.WriteAsync(
            output,
            book => WriteSheetAsync(book, cancellationToken),
            complete: null,
            cancellationToken
        );

    /// <summary>Spreadsheets match the headers, so they do not follow a reworded label.</summary>
    private static LocalizableText GetHeader(ImportField field) =>
        field == PermitColumns.LastName ? TranslatableIn("export column", "Surname") : field.Label;

    private (ImportField Field, Func<PermitResponse, object?> Read)[] ListColumns() =>
        [
            (PermitColumns.Number, permit => $"{permit.Number:D6}"),
            (PermitColumns.Reference, permit => permit.Reference),
            (PermitColumns.LastName, permit => permit.LastName),
            (PermitColumns.FirstName, permit => permit.FirstName),
            (PermitColumns.BirthDate, permit => permit.BirthDate),
            (PermitColumns.Starts, permit => permit.Terms is [.., var last] ? last.Starts : permit.Starts),
            (PermitColumns.Ends, permit => PermitTerm.HideNoEnd(permit.GetLastDay())),
            (PermitColumns.Purpose, permit => permit.Purpose),
            (PermitColumns.Siret, permit => permit.Siret),
            (ExportedPermitColumns.Status, DescribeStatus),
            (ExportedPermitColumns.CheckCode, permit => permit.CheckCode),
            (ExportedPermitColumns.CheckUrl, permit => permit.CheckUrl),
            (ExportedPermitColumns.Source, permit => permit.IsManual ? null : permit.Id),
            (PermitColumns.Email, permit => permit.Email),
            (PermitColumns.Locale, permit => permit.Locale),
            .. details.Select(ToColumn),
            (ExportedPermitColumns.CurrentTerm, DescribeCurrentTerm),
            .. ListKindColumn(),
        ];

    private (ImportField, Func<PermitResponse, object?>)[] ListKindColumn() =>
        usesKinds ? [(KindColumn.Field, permit => permit.KindName)] : [];

    private string DescribeStatus(PermitResponse permit) =>
        permit.MayBeOutdated
            ? language.L("Could not be confirmed (last known: {status})", language.GetStatusName(permit.Status))
            : language.GetStatusName(permit.Status);

    private string? DescribeCurrentTerm(PermitResponse permit) =>
        permit is { Status: PermitStatus.Valid, Starts: { } starts, Terms.Count: > 0 }
            ? language.FormatTerm(new(starts, permit.Ends ?? PermitTerm.NoEnd))
            : null;

    private static (ImportField, Func<PermitResponse, object?>) ToColumn(OfficeDetail detail) =>
        (DetailColumns.ToField(detail), permit => permit.Details.GetValueOrDefault(detail.Id));

    private async Task WriteSheetAsync(Spreadsheet book, CancellationToken cancellationToken)
    {
        var columns = ListColumns();
        var sheet = new WorksheetOptions { FrozenRows = 1 };

        // Unused columns are hidden and not left out, so that the others keep their places for programs.
        var showsAll = usesDossiers || await permits.AnyAsync(permit => permit.Siret is not null, cancellationToken);
        ImportField[] hidden = showsAll ? [] : [PermitColumns.Siret, ExportedPermitColumns.Source];
        for (var number = 1; number <= columns.Length; number++)
        {
            sheet.Column(number).Width = ColumnWidth;
            sheet.Column(number).Hidden = hidden.Contains(columns[number - 1].Field);
        }

        var text = book.AddStyle(Workbook.TextStyle);
        var date = book.AddStyle(new Style { Format = NumberFormat.Standard(StandardNumberFormat.ShortDate) });
        var bold = book.AddStyle(new Style { Font = { Bold = true } });
        var headers = Array.ConvertAll(columns, column => language.Translate(GetHeader(column.Field)));
        await book.StartWorksheetAsync(SheetNames.Create(language.L("Permits"), 1), sheet, cancellationToken);
        await book.AddHeaderRowAsync(headers, bold, cancellationToken);
        await foreach (var permit in permits.WithCancellation(cancellationToken))
        {
            var cells = Array.ConvertAll(columns, column => CreateCell(column.Read(permit)));
            await book.AddRowAsync(cells, cancellationToken);
        }

        // Spreadsheets have no dates before 1900, but a dossier from a source can.
        Cell CreateCell(object? value) =>
            value switch
            {
                DateOnly { Year: >= 1900 } day => new Cell(day.ToDateTime(TimeOnly.MinValue), date),
                DateOnly day => Workbook.CreateTextCell($"{day:O}", text),
                _ => Workbook.CreateTextCell($"{value}", text),
            };
    }
}
