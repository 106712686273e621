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
            .WithSummary("Returns print and sheet totals by day (in Public:TimeZone), member, terminal or group.")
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
            .WithDescription("A member is named by the surname and at most the last two characters of the number.")
            .RequireScope(PrintScopes.TerminalService)
            .ProducesFile(Workbook.ContentType);
        api.MapGet("/report", ReadPeriodReportAsync)
            .WithName("getPrintPeriodReport")
            .WithSummary("Returns the prints, sheets and refunds of a period by month, terminal and group.")
            .WithDescription("`from` and `to` are those of `/api/print/statistics`.")
            .RequireScope(PrintScopes.TerminalService);
        api.MapGet("/report.xlsx", ExportPeriodReportAsync)
            .WithName("exportPrintPeriodReport")
            .WithAuditAction(PrintAudit.GetStatistics)
            .WithSummary("Returns the report of a period as a workbook, with further sheets by day, member and group.")
            .WithDescription("A member is named by the surname and at most the last two characters of the number.")
            .RequireScope(PrintScopes.TerminalService)
            .ProducesFile(Workbook.ContentType);
    }

    private static Task<PrintPeriodReport> ReadPeriodReportAsync(
        string? from,
        string? to,
        Caller caller,
        PrintStatisticsService service,
        TimeProvider time,
        PublicOptions publicOptions,
        CancellationToken cancellationToken
    )
    {
        var (_, first, last) = Parse(new() { From = from, To = to }, time, publicOptions);
        return service.GetReportAsync(caller, first, last, cancellationToken);
    }

    private static async Task<IResult> ExportPeriodReportAsync(
        string? from,
        string? to,
        string? language,
        Caller caller,
        PrintStatisticsService service,
        TimeProvider time,
        PublicOptions publicOptions,
        OrganisationProvider organisation,
        CancellationToken cancellationToken
    )
    {
        var report = await ReadPeriodReportAsync(from, to, caller, service, time, publicOptions, cancellationToken);
        var texts = Languages.Find(language, "console/print") ?? organisation.Current.DefaultLanguage;
        var days = await CreateSheetAsync(PrintSumBy.Day);
        var members = await CreateSheetAsync(PrintSumBy.Member);
        var workbook = new PrintReportWorkbook(report, days, members, texts);
        return Results.Stream(
            output => workbook.WriteAsync(output, cancellationToken),
            Workbook.ContentType,
            workbook.FileName
        );

        async Task<PrintStatisticsWorkbook> CreateSheetAsync(PrintSumBy by)
        {
            var statistics = await service.GetStatisticsAsync(caller, by, report.From, report.To, cancellationToken);
            return new(statistics, texts);
        }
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
        var report = new PrintStatisticsWorkbook(
            statistics,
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
        var (by, from, to) = Parse(query, time, organisation);
        return await service.GetStatisticsAsync(caller, by, from, to, cancellationToken);
    }

    private static (PrintSumBy By, DateOnly From, DateOnly To) Parse(
        PrintStatisticsQuery query,
        TimeProvider time,
        PublicOptions organisation
    )
    {
        var today = DateOnly.FromDateTime(organisation.Zone.ToLocalTime(time.GetUtcNow()));
        var errors = new Dictionary<string, LocalizableText[]>(StringComparer.Ordinal);
        var first = ParseDay(query.From, new DateOnly(today.Year, today.Month, 1), "from", errors);
        var last = ParseDay(query.To, today, "to", errors);
        PrintSumBy? grouping = query.By switch
        {
            null or "day" => PrintSumBy.Day,
            "member" => PrintSumBy.Member,
            "terminal" => PrintSumBy.Terminal,
            "group" => PrintSumBy.Group,
            _ => null,
        };
        if (grouping is null)
        {
            errors["by"] = [Translatable("Must be day, member, terminal or group.")];
        }

        if (errors.Count > 0)
        {
            throw new ProblemException(errors);
        }

        return (grouping!.Value, first, last);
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
