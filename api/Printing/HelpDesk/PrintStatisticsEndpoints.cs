using Actors.Spreadsheets;

namespace Actors.Api.Printing;

/// <summary>The routes that return print statistics to staff.</summary>
internal static class PrintStatisticsEndpoints
{
    public static void MapPrintStatistics(this IEndpointRouteBuilder api)
    {
        api.MapGet("/statistics", ReadAsync)
            .WithName("getPrintStatistics")
            .WithAuditAction(PrintAudit.GetStatistics)
            .WithSummary("Returns print and sheet totals by day (in Public:TimeZone), member or terminal.")
            .RequireScope(PrintScopes.TerminalService);
        api.MapGet("/statistics.csv", ExportAsync)
            .WithName("exportPrintStatistics")
            .WithAuditAction(PrintAudit.GetStatistics)
            .WithSummary("Returns the print statistics as CSV, with the columns key, label, prints and sheets.")
            .RequireScope(PrintScopes.TerminalService)
            .ProducesFile("text/csv");
        api.MapGet("/statistics.xlsx", ExportReportAsync)
            .WithName("exportPrintReport")
            .WithAuditAction(PrintAudit.GetStatistics)
            .WithSummary("Returns the print statistics as a workbook, with the period, released sheets and totals.")
            .WithDescription("It includes member numbers if the caller also has the scope `print.user.update`.")
            .RequireScope(PrintScopes.TerminalService)
            .ProducesFile(Workbook.ContentType);
    }

    private static async Task<IResult> ExportReportAsync(
        [AsParameters] PrintStatisticsQuery query,
        string? language,
        Caller caller,
        PrintStatisticsService service,
        TimeProvider time,
        PublicOptions publicOptions,
        OrganisationProvider organisation,
        CancellationToken cancellationToken
    )
    {
        var statistics = await ReadAsync(query, caller, service, time, publicOptions, cancellationToken);
        var members = await service.ListMembersAsync(caller, statistics, cancellationToken);
        var report = new PrintStatisticsWorkbook(
            statistics,
            members,
            organisation.Current,
            Languages.Find(language, "console/print") ?? organisation.Current.DefaultLanguage
        );
        return Results.Stream(
            output => report.WriteAsync(output, cancellationToken),
            Workbook.ContentType,
            report.FileName
        );
    }

    private static async Task<IResult> ExportAsync(
        [AsParameters] PrintStatisticsQuery query,
        Caller caller,
        PrintStatisticsService service,
        TimeProvider time,
        PublicOptions organisation,
        CancellationToken cancellationToken
    )
    {
        var statistics = await ReadAsync(query, caller, service, time, organisation, cancellationToken);
        return Results.Text(ToCsv(statistics.SortRows()), "text/csv", Encoding.UTF8);
    }

    private static async Task<PrintStatistics> ReadAsync(
        [AsParameters] PrintStatisticsQuery query,
        Caller caller,
        PrintStatisticsService service,
        TimeProvider time,
        PublicOptions organisation,
        CancellationToken cancellationToken
    )
    {
        var today = DateOnly.FromDateTime(organisation.Zone.ToLocalTime(time.GetUtcNow()));
        var errors = new Dictionary<string, LocalizableText[]>(StringComparer.Ordinal);
        var first = ParseDay(query.From, new DateOnly(today.Year, today.Month, 1), "from", errors);
        var end = ParseDay(query.To, today.AddDays(1), "to", errors);
        PrintSumBy? grouping = query.By switch
        {
            null or "day" => PrintSumBy.Day,
            "member" => PrintSumBy.Member,
            "terminal" => PrintSumBy.Terminal,
            _ => null,
        };
        if (grouping is null)
        {
            errors["by"] = [Translatable("Must be day, member or terminal.")];
        }

        if (errors.Count > 0)
        {
            throw new ProblemException(errors);
        }

        return await service.GetStatisticsAsync(caller, grouping!.Value, first, end, cancellationToken);
    }

    private static DateOnly ParseDay(
        string? text,
        DateOnly defaultValue,
        string name,
        Dictionary<string, LocalizableText[]> errors
    )
    {
        if (text is null)
        {
            return defaultValue;
        }

        if (!Times.TryParseDate(text, out var day) || day.Year < 1970)
        {
            errors[name] = [Translatable("Must be a date such as 2026-11-23.")];
        }

        return day;
    }

    /// <summary>Formats the rows as CSV (RFC 4180), escaping text that a spreadsheet would run as a formula.</summary>
    private static string ToCsv(IEnumerable<PrintStatisticsRow> rows)
    {
        var csv = new StringBuilder("key,label,prints,sheets\r\n");
        foreach (var row in rows)
        {
            csv.Append(
                CultureInfo.InvariantCulture,
                $"{QuoteCell(row.Key)},{QuoteCell(row.Label)},{row.Prints},{row.Sheets}\r\n"
            );
        }

        return csv.ToString();
    }

    private static string QuoteCell(string text) =>
        $"\"{CsvFormulas.Escape(text).Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
}
