namespace Actors.Api.Printing;

/// <summary>What was printed, for the staff.</summary>
internal static class PrintStatisticsEndpoints
{
    public static void MapPrintStatistics(this IEndpointRouteBuilder api) =>
        api.MapGet("/statistics", ReadAsync)
            .WithName("printStatistics")
            .WithSummary(
                "Prints and sheets by day (Public:TimeZone), member or terminal; with format=csv as CSV: key,label,prints,sheets."
            )
            .RequireScope(Scopes.PrintTerminalService)
            .Produces<PrintStatistics>()
            .ProducesValidationProblem();

    private static async Task<IResult> ReadAsync(
        Caller caller,
        PrintService print,
        TimeProvider time,
        PublicOptions organisation,
        CancellationToken cancellationToken,
        string? by = null,
        string? from = null,
        string? to = null,
        string? format = null
    )
    {
        var today = DateOnly.FromDateTime(organisation.Zone.LocalOf(time.GetUtcNow()));
        var errors = new Dictionary<string, string[]>(StringComparer.Ordinal);
        var first = Day(from, new DateOnly(today.Year, today.Month, 1), "from", errors);
        var end = Day(to, today.AddDays(1), "to", errors);
        PrintSumBy? known = by switch
        {
            null or "day" => PrintSumBy.Day,
            "member" => PrintSumBy.Member,
            "terminal" => PrintSumBy.Terminal,
            _ => null,
        };
        if (known is null)
        {
            errors["by"] = ["day, member or terminal."];
        }

        if (format is not (null or "json" or "csv"))
        {
            errors["format"] = ["json or csv."];
        }

        if (errors.Count > 0)
        {
            throw new ProblemException(errors);
        }

        var statistics = await print.GetStatisticsAsync(caller, known!.Value, first, end, cancellationToken);
        return format is "csv" ? Results.Text(Csv(statistics.Rows), "text/csv", Encoding.UTF8) : Results.Ok(statistics);
    }

    private static DateOnly Day(string? text, DateOnly otherwise, string name, Dictionary<string, string[]> errors)
    {
        if (text is not null && !(DateOnly.TryParseExact(text, "yyyy-MM-dd", out otherwise) && otherwise.Year >= 1970))
        {
            errors[name] = ["A day such as 2026-11-23."];
        }

        return otherwise;
    }

    /// <summary>RFC 4180. A text that a table would take for a formula is marked as text.</summary>
    private static string Csv(ImmutableArray<PrintStatisticsRow> rows)
    {
        var csv = new StringBuilder("key,label,prints,sheets\r\n");
        foreach (var row in rows)
        {
            csv.Append(
                CultureInfo.InvariantCulture,
                $"{Cell(row.Key)},{Cell(row.Label)},{row.Prints},{row.Sheets}\r\n"
            );
        }

        return csv.ToString();
    }

    private static string Cell(string text) =>
        $"\"{CsvFormulas.Escape(text).Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
}

/// <summary>What was printed in a time.</summary>
/// <param name="From">The first day (Public:TimeZone).</param>
/// <param name="To">The first day after it.</param>
/// <param name="Rows">The parts, by their keys; those that are nobody's first.</param>
/// <param name="IsCut">Whether there are more parts than are told.</param>
public sealed record PrintStatistics(
    PrintSumBy By,
    string From,
    string To,
    ImmutableArray<PrintStatisticsRow> Rows,
    long Prints,
    long Sheets,
    bool IsCut
);

/// <summary>A part of what was printed.</summary>
/// <param name="Key">The day, or the id of the member or terminal; empty for files that are nobody's.</param>
public sealed record PrintStatisticsRow(string Key, string Label, long Prints, long Sheets);
