using System.Buffers;
using Actors.Api.Printing;
using Actors.Api.Tallying;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Importing;

/// <summary>Imports of CSV and XLSX files as ticket shops and spreadsheets write them.</summary>
internal static class ImportEndpoints
{
    private const int MaxRefused = 1_000;

    public static void MapPeopleImport(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/campaigns/{slug}/import", ImportPeopleAsync)
            .RequireScope(Scopes.TallyWrite)
            .TakesFile()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithTags("Certificates")
            .WithName("importPeople")
            .WithSummary("Imports people from the CSV or XLSX file in the body; importing again updates them.");

    public static void MapMemberImport(this IEndpointRouteBuilder api) =>
        api.MapPost("/members/import", ImportMembersAsync)
            .TakesFile()
            .RequireScope(Scopes.PrintUserCreate)
            .RequireScope(Scopes.PrintUserUpdate)
            .RequireScope(Scopes.PrintUserDelete)
            .WithName("importMembers")
            .WithSummary(
                "Imports members from the CSV or XLSX file in the body, each in place of those that have one of its numbers."
            );

    private static RouteHandlerBuilder TakesFile(this RouteHandlerBuilder route) =>
        route
            .WithMetadata(new RequestSizeLimitAttribute(ImportFile.MaxBytes))
            .TimesBodiesItself()
            .Produces<ImportAnswer>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status413PayloadTooLarge);

    private static async Task<IResult> ImportPeopleAsync(
        HttpContext http,
        Caller caller,
        PeopleImport people,
        string slug,
        [AsParameters] ImportQuery query
    )
    {
        var table = await ReadAsync(http, query, PersonRow.Fields);
        var running = query.Preview is true
            ? people.PreviewAsync(caller, slug, table, http.RequestAborted)
            : people.ImportPeopleAsync(caller, slug, table, progress: null, http.RequestAborted);
        return await AnswerAsync(http, query, await running);
    }

    private static async Task<IResult> ImportMembersAsync(
        HttpContext http,
        Caller caller,
        MemberImport members,
        [AsParameters] ImportQuery query
    )
    {
        var table = await ReadAsync(http, query, MemberImport.Fields);
        return await AnswerAsync(
            http,
            query,
            query.Preview is true ? MemberImport.Preview(table) : await members.ImportAsync(caller, table)
        );
    }

    private static async Task<ImportTable> ReadAsync(
        HttpContext http,
        ImportQuery query,
        IReadOnlyList<ImportField> fields
    )
    {
        ProblemException.ThrowIfInvalid(query);
        var content = await Bodies.ReadAsync(http, ImportFile.MaxBytes, body => body.ToArray());
        var table = ImportTable.Recognize(
            await ImportFile.ReadAsync(content, Bodies.CharsetOf(http), http.RequestAborted),
            fields,
            query.Sheet,
            query.HeaderLine
        );
        return table with
        {
            Columns = table.Columns.SetItems(
                Split(query.Columns)
                    .Select(pair =>
                        pair.Split(':') is [var name, var column]
                        && fields.FirstOrDefault(one => one.Name == name) is { } field
                            ? KeyValuePair.Create(field, column == "0" ? 0 : ColumnOf(column))
                            : throw new ProblemException(
                                Problem.Invalid,
                                $"'columns' is a list of field:number; fields are {string.Join(", ", fields.Select(one => one.Name))}."
                            )
                    )
            ),
            Keep = [.. Split(query.Keep).Select(ColumnOf)],
            Dates = Enum.TryParse<DateOrder>(query.Dates, ignoreCase: true, out var order) ? order : DateOrder.Unknown,
            Revoke = query.Revoke is true,
        };

        static string[] Split(string? list) => list?.Split(',', StringSplitOptions.RemoveEmptyEntries) ?? [];

        int ColumnOf(string text) =>
            int.TryParse(text, out var column) && column >= 1 && column <= table.Headers.Length
                ? column
                : throw new ProblemException(
                    Problem.Invalid,
                    $"A column in 'columns' or 'keep' is not 1 to {table.Headers.Length}."
                );
    }

    private static async Task<IResult> AnswerAsync(HttpContext http, ImportQuery query, ImportResult result) =>
        query.Format == "xlsx"
            ? Results.File(
                await result.WriteRefusedAsync(isFrench: false, http.RequestAborted),
                Workbook.ContentType,
                "refused.xlsx"
            )
            : Results.Ok(
                new ImportAnswer(
                    result.Table.Sheet,
                    result.Table.HeaderLine,
                    result.Table.Headers,
                    result
                        .Table.Columns.Where(column => column.Value > 0)
                        .OrderBy(column => column.Value)
                        .ToDictionary(column => column.Key.Name, column => column.Value),
                    result.Counts,
                    [
                        .. result
                            .Refused.Take(MaxRefused)
                            .Select(row => new RefusedLine(row.Source.Line, row.Problem!.Code, row.Problem.English)),
                    ],
                    [
                        .. result
                            .Warnings.Take(MaxRefused)
                            .Select(row => new RefusedLine(row.Source.Line, row.Warning!.Code, row.Warning.English)),
                    ]
                )
            );
}

/// <summary>How to import a file; what is left out is recognised.</summary>
public sealed class ImportQuery
{
    /// <summary>Whether nothing is stored.</summary>
    public bool? Preview { get; set; }

    /// <summary>The name of a workbook's sheet.</summary>
    public string? Sheet { get; set; }

    /// <summary>The line of the column names; 0 if there is none.</summary>
    public int? HeaderLine { get; set; }

    /// <summary>Fields with their columns, counted from 1; 0 for none: <c>name:2,email:0</c>.</summary>
    public string? Columns { get; set; }

    /// <summary>Of people, other columns to store as metadata: <c>5,6</c>.</summary>
    public string? Keep { get; set; }

    /// <summary><c>dayFirst</c> or <c>monthFirst</c>; without it, dates must begin with the year.</summary>
    [RegularExpression("dayFirst|monthFirst")]
    public string? Dates { get; set; }

    /// <summary>Whether the codes of cancelled tickets are revoked.</summary>
    public bool? Revoke { get; set; }

    /// <summary><c>xlsx</c> to be answered with the refused rows as a file.</summary>
    [RegularExpression("json|xlsx")]
    public string? Format { get; set; }
}

/// <summary>What an import did, or would do.</summary>
/// <param name="Columns">The column of each field that has one, counted from 1.</param>
/// <param name="Counts">Rows by outcome; one that no row has is left out.</param>
/// <param name="Refused">The first 1,000 refused rows.</param>
/// <param name="Warnings">The first 1,000 rows that are imported but should be checked.</param>
public sealed record ImportAnswer(
    string Sheet,
    int HeaderLine,
    IReadOnlyList<string> Headers,
    IReadOnlyDictionary<string, int> Columns,
    IReadOnlyDictionary<ImportOutcome, int> Counts,
    IReadOnlyList<RefusedLine> Refused,
    IReadOnlyList<RefusedLine> Warnings
);
