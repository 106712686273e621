using Actors.Importing;
using Actors.Spreadsheets;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Importing;

/// <summary>Reads the requests and writes the responses of the endpoints that import CSV and Excel files.</summary>
public static class ImportEndpoints
{
    private const int MaxReportedRows = 1_000;

    public static RouteHandlerBuilder AcceptsImportFile(this RouteHandlerBuilder route) =>
        route
            .WithMetadata(new RequestSizeLimitAttribute(ImportFile.MaxBytes))
            .ReadsFile("application/octet-stream", "text/csv", Workbook.ContentType, "application/vnd.ms-excel");

    public static async Task<ImportTable> ReadTableAsync(
        HttpContext http,
        ImportQuery query,
        IReadOnlyList<ImportField> fields
    )
    {
        ProblemException.ThrowIfInvalid(query);
        ImportFile.EnsureWithinSize(http.Request.ContentLength);

        var budget = http.RequestServices.GetRequiredService<ImportBudget>();
        var reservation = new ImportReservation(budget, QueueCaller.ForRequest(http));
        http.Response.RegisterForDispose(reservation);
        var sheets = await ImportFile.ReadAsync(
            reservation,
            http.Request.Body,
            RequestBodies.GetCharset(http),
            http.RequestAborted
        );
        return CreateTable(sheets, query, fields);
    }

    /// <summary>Applies the options of a request to the sheets of its file.</summary>
    internal static ImportTable CreateTable(Sheet[] sheets, ImportQuery query, IReadOnlyList<ImportField> fields)
    {
        var isSheetKnown = query.Sheet is null || Array.Exists(sheets, sheet => sheet.Name == query.Sheet);
        var isHeaderLineValid = query.HeaderLine is null or (>= 0 and <= SheetLimits.MaxHeaderLine);
        if (!isSheetKnown || !isHeaderLineValid)
        {
            throw ProblemException.ForField(
                isHeaderLineValid ? "sheet" : "headerLine",
                Translatable(
                    "'sheet' must name a sheet in the file, and 'headerLine' must be between 0 and {max}.",
                    SheetLimits.MaxHeaderLine
                )
            );
        }

        var table = ImportTable.FromBestSheet(sheets, fields, query.Sheet, query.HeaderLine);

        // Columns that no header names are only guessed. Do not mix those guesses with the caller's own mapping.
        var mapped = Split(query.Columns).Select(ParseMapping).ToList();
        var replacesGuesses = mapped.Exists(pair => table.HeaderLine == 0 || pair.Key.IsPartOfName);
        var kept = Split(query.Keep).Select(text => ParseColumn("keep", text)).ToImmutableSortedSet();
        var configured = table with
        {
            Columns = replacesGuesses ? table.RecognisedColumns.SetItems(mapped) : table.ApplyChosen(mapped, kept),
            GuessedHolderColumn = mapped.Exists(pair => pair.Key.NamesHolder) ? 0 : table.GuessedHolderColumn,
            MetadataColumns = kept,
            LeftOut = string.IsNullOrEmpty(query.LeaveOut) ? null : ParseFilter(query.LeaveOut),
            Dates = Enum.TryParse<DateOrder>(query.Dates, ignoreCase: true, out var order) ? order : DateOrder.Unknown,
            Answers = table.Answers.SetItems(Split(query.Answers).Select(ParseAnswer)),
            AcceptsSuggestions = query.Suggestions is true,
            RevokeCancelled = query.Revoke is true,
            OfflineGuessableBarcodes = string.IsNullOrEmpty(query.Guessable) ? null : query.Guessable == "offline",
        };
        return configured.WithDetectedDateOrder();

        static string[] Split(string? list) => list?.Split(',', StringSplitOptions.RemoveEmptyEntries) ?? [];

        static KeyValuePair<string, string> ParseAnswer(string pair) =>
            pair.Split(':', 2) is [not (ImportQuestion.SheetId or ImportQuestion.HeaderLineId) and var id, var answer]
                ? KeyValuePair.Create(id, answer)
                : throw ProblemException.ForField(
                    "answers",
                    Translatable(
                        "'answers' must be a list of id:answer pairs. 'sheet' and 'headerLine' are separate parameters."
                    )
                );

        KeyValuePair<ImportField, int> ParseMapping(string mapping)
        {
            var parts = mapping.Split(':');
            var field = parts.Length == 2 ? fields.FirstOrDefault(candidate => candidate.Name == parts[0]) : null;
            if (field is null)
            {
                var names = string.Join(", ", fields.Select(candidate => candidate.Name));
                throw ProblemException.ForField(
                    "columns",
                    Translatable("'columns' must be a list of field:number pairs. The fields are {names}.", names)
                );
            }

            return KeyValuePair.Create(field, parts[1] == "0" ? 0 : ParseColumn("columns", parts[1]));
        }

        RowFilter ParseFilter(string filter) =>
            filter.Split(':', 2) is [var column, var values]
                ? new(ParseColumn("leaveOut", column), [.. values.Split('|')])
                : throw ProblemException.ForField(
                    "leaveOut",
                    Translatable("'leaveOut' must be a column number, a colon, and values that are separated by '|'.")
                );

        int ParseColumn(string parameter, string text)
        {
            if (!int.TryParse(text, out var column) || column < 1 || column > table.Headers.Length)
            {
                throw ProblemException.ForField(
                    parameter,
                    Translatable(
                        "Column numbers in '{parameter}' must be between 1 and {max}.",
                        parameter,
                        table.Headers.Length
                    )
                );
            }

            return column;
        }
    }

    /// <summary>Returns the rejected rows as a workbook that can be corrected and imported.</summary>
    public static async Task<IResult> ExportRefusedAsync(HttpContext http, ImportResult result)
    {
        var file = await result.ExportRejectedRowsAsync(http.GetApiLanguage(area: null), http.RequestAborted);
        return Results.File(file, Workbook.ContentType, "refused.xlsx");
    }

    public static ImportResponse CreateResponse(HttpContext http, ImportResult result)
    {
        var language = http.GetApiLanguage(area: null);
        var table = result.Table;
        var columns = table
            .Columns.Where(column => column.Value > 0)
            .OrderBy(column => column.Value)
            .ToDictionary(column => column.Key.Name, column => column.Value);
        var refused = result
            .RejectedRows.Take(MaxReportedRows)
            .Select(row => new RefusedLine(
                row.Source.Line,
                row.Problem!.Code,
                language.TranslatePlain(row.Problem.Text)
            ))
            .ToList();
        var warnings = result
            .RowsWithWarnings.SelectMany(
                row => row.Warnings,
                (row, warning) => new RefusedLine(row.Source.Line, warning.Code, language.TranslatePlain(warning.Text))
            )
            .Take(MaxReportedRows)
            .ToList();
        var changes = result.Rows.SelectMany(
            row => row.Changes,
            (row, change) =>
                new ChangedValue(row.Source.Line, language.TranslatePlain(change.Field), change.Old, change.New)
        );
        return new ImportResponse(
            table.Sheet,
            table.HeaderLine,
            table.Headers,
            columns,
            result.Counts,
            refused,
            warnings,
            result.GuessableBarcodes,
            [.. result.Questions.Select(question => QuestionResponse.From(question, language))],
            result.Rows.Count,
            result.Id,
            [.. changes.Take(MaxReportedRows)],
            result.Missing,
            table.GuessedCharset
        );
    }
}

/// <summary>The result of an import or of its preview.</summary>
/// <param name="Sheet">The name of the imported worksheet, or "CSV" for a CSV file.</param>
/// <param name="HeaderLine">The number of the header row, or 0 if the file has none.</param>
/// <param name="Columns">The column number, starting at 1, from which each field is read.</param>
/// <param name="Counts">The number of rows per outcome. Outcomes without rows are omitted.</param>
/// <param name="Refused">The first 1,000 rejected rows.</param>
/// <param name="Warnings">The first 1,000 warnings about rows that are not rejected.</param>
/// <param name="GuessableBarcodes">
/// The imported barcodes that are short enough to be guessed, or null if there are none. The parameter <c>guessable</c>
/// chooses where they are checked.
/// </param>
/// <param name="Questions">The questions that the file raises, both open and answered.</param>
/// <param name="RowCount">
/// The number of rows below the header that are not empty, each as often as its quantity. The counts add up to it.
/// </param>
/// <param name="Id">The ID for undoing the import. It is null in a preview, and if there is no route for that.</param>
/// <param name="Changes">The first 1,000 values that are replaced.</param>
/// <param name="Missing">The first 1,000 stored records that the file lacks, or null if they are not reported.</param>
/// <param name="GuessedCharset">
/// The character set that was guessed for a CSV file that is not Unicode, or null. A guess can be wrong: to overrule it,
/// add a <c>charset</c> to <c>Content-Type</c>.
/// </param>
public sealed record ImportResponse(
    string Sheet,
    int HeaderLine,
    IReadOnlyList<string> Headers,
    IReadOnlyDictionary<string, int> Columns,
    IReadOnlyDictionary<ImportOutcome, int> Counts,
    IReadOnlyList<RefusedLine> Refused,
    IReadOnlyList<RefusedLine> Warnings,
    GuessableBarcodes? GuessableBarcodes,
    IReadOnlyList<QuestionResponse> Questions,
    int RowCount,
    Guid? Id,
    IReadOnlyList<ChangedValue> Changes,
    ListPage<ExistingRecord>? Missing,
    string? GuessedCharset
);
