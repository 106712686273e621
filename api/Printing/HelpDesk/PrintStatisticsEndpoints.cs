namespace Actors.Api.Printing;

/// <summary>The route that returns print statistics to staff.</summary>
internal static class PrintStatisticsEndpoints
{
    public static void MapPrintStatistics(this IEndpointRouteBuilder api) =>
        api.MapGet("/statistics", ReadAsync)
            .WithName("printStatistics")
            .WithSummary(
                "Returns print and sheet totals by day (in Public:TimeZone), member or terminal. "
                    + "With format=csv, returns CSV with the columns key, label, prints and sheets."
            )
            .RequireScope(PrintScopes.TerminalService)
            .Produces<PrintStatistics>()
            .ProducesValidationProblem();

    private static async Task<IResult> ReadAsync(
        Caller caller,
        PrintStatisticsService service,
        TimeProvider time,
        PublicOptions organisation,
        CancellationToken cancellationToken,
        string? by = null,
        string? from = null,
        string? to = null,
        string? format = null
    )
    {
        var today = DateOnly.FromDateTime(organisation.Zone.ToLocalTime(time.GetUtcNow()));
        var errors = new Dictionary<string, LocalizableText[]>(StringComparer.Ordinal);
        var first = ParseDay(from, new DateOnly(today.Year, today.Month, 1), "from", errors);
        var end = ParseDay(to, today.AddDays(1), "to", errors);
        PrintSumBy? grouping = by switch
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

        if (format is not (null or "json" or "csv"))
        {
            errors["format"] = [Translatable("Must be json or csv.")];
        }

        if (errors.Count > 0)
        {
            throw new ProblemException(errors);
        }

        var statistics = await service.GetStatisticsAsync(caller, grouping!.Value, first, end, cancellationToken);
        return format is "csv"
            ? Results.Text(ToCsv(statistics.Rows), "text/csv", Encoding.UTF8)
            : Results.Ok(statistics);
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

        if (!DateOnly.TryParseExact(text, "yyyy-MM-dd", out var day) || day.Year < 1970)
        {
            errors[name] = [Translatable("Must be a date such as 2026-11-23.")];
        }

        return day;
    }

    /// <summary>Formats the rows as CSV (RFC 4180), escaping text that a spreadsheet would run as a formula.</summary>
    private static string ToCsv(ImmutableArray<PrintStatisticsRow> rows)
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
