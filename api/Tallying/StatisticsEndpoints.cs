namespace Actors.Api.Tallying;

/// <summary>What was scanned in a campaign: as JSON, and by quarter of an hour as CSV.</summary>
internal static class StatisticsEndpoints
{
    public static void MapStatistics(this IEndpointRouteBuilder app)
    {
        app.MapGet("/campaign/{slug}", (string slug) =>
                Results.Redirect($"/console/campaigns/{Uri.EscapeDataString(slug)}")
            )
            .ExcludeFromDescription();
        var campaigns = app.MapGroup("/api/campaigns/{slug}").WithTags("Campaigns").RequireScope(Scopes.TallyRead);
        campaigns
            .MapGet("statistics", StatisticsAsync)
            .WithName("campaignStatistics")
            .WithSummary("What was scanned so far, and who is inside.")
            .Produces<StatisticsAnswer>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapGet("statistics.csv", CsvAsync)
            .WithName("campaignStatisticsCsv")
            .WithSummary("By quarter of an hour (UTC), a week's at most: start,seen,entries,exits,refused,inside.")
            .Produces(StatusCodes.Status200OK, contentType: "text/csv")
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<StatisticsAnswer> StatisticsAsync(Caller caller, TallyService tally, string slug) =>
        Answer(await tally.GetStatisticsAsync(caller, slug), CampaignEndpoints.ReaderIdFor(caller));

    private static async Task<IResult> CsvAsync(Caller caller, TallyService tally, string slug) =>
        Results.Text(Csv(await tally.GetStatisticsAsync(caller, slug)), "text/csv", Encoding.UTF8);

    /// <summary>RFC 4180. The column "inside" is how many were inside at the end of the quarter; it ends at what is inside now.</summary>
    private static string Csv(CampaignStatistics counts)
    {
        var csv = new StringBuilder("start,seen,entries,exits,refused,inside\r\n");
        var inside = counts.Counters.Inside - counts.Quarters.Sum(quarter => quarter.Entries - quarter.Exits);
        foreach (var quarter in counts.Quarters)
        {
            inside += quarter.Entries - quarter.Exits;
            csv.Append(
                CultureInfo.InvariantCulture,
                $"{quarter.Start:yyyy-MM-ddTHH:mm:ssZ},{quarter.Seen},{quarter.Entries},{quarter.Exits},{quarter.Refused},{inside}\r\n"
            );
        }

        return csv.ToString();
    }

    private static StatisticsAnswer Answer(CampaignStatistics counts, Func<Guid, Guid> readerId) =>
        new(
            Cursors.Format(counts.Cursor),
            counts.Seen,
            counts.Outcomes.Where(o => o.Outcome == ScanOutcome.First).Sum(o => o.Count),
            counts.Reordered,
            counts.Outcomes.ToDictionary(o => Names.Of(o.Outcome), o => o.Count, StringComparer.Ordinal),
            [
                .. counts.Readers.Select(r => new ReaderStatistics(
                    readerId(r.ReaderId),
                    r.ReaderName,
                    r.Seen,
                    r.First,
                    r.LastReceivedAt
                )),
            ],
            counts.Hours,
            counts.Counters.Inside,
            counts.Counters.Entries,
            counts.Counters.Exits,
            counts.Counters.Capacity,
            counts.Counters.Gates,
            counts.Quarters
        );
}

/// <summary>What was scanned so far.</summary>
/// <param name="Cursor">The position of the last event counted.</param>
/// <param name="Certificates">Certificates seen at least once.</param>
/// <param name="Reordered">How often an earlier scan took the place of the first.</param>
/// <param name="Hours">By hour of reception.</param>
/// <param name="Inside">Certificates inside now.</param>
/// <param name="Entries">Entries, less those taken back.</param>
/// <param name="Exits">Exits, less those taken back.</param>
/// <param name="Capacity">How many may be inside at most, when somebody said.</param>
/// <param name="Quarters">By quarter of an hour, by the corrected time of the scans; a week's at most.</param>
public sealed record StatisticsAnswer(
    string Cursor,
    long Seen,
    long Certificates,
    long Reordered,
    IReadOnlyDictionary<string, long> Outcomes,
    IReadOnlyList<ReaderStatistics> Readers,
    IReadOnlyList<HourCount> Hours,
    long Inside,
    long Entries,
    long Exits,
    int? Capacity,
    IReadOnlyList<GateCount> Gates,
    IReadOnlyList<QuarterCount> Quarters
);

/// <summary>Scans of one reader.</summary>
/// <param name="ReaderId">The reader: its uuid for a token with tally.write, else its public id.</param>
/// <param name="ReaderName">Its name at its last scan.</param>
/// <param name="First">Those that were the first.</param>
public sealed record ReaderStatistics(
    Guid ReaderId,
    string ReaderName,
    long Seen,
    long First,
    DateTimeOffset LastReceivedTime
);
