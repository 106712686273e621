namespace Actors.Api.Tallying;

/// <summary>Endpoints for a campaign's scan statistics, as JSON and as CSV.</summary>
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
            .MapGet("statistics", GetStatisticsAsync)
            .WithName("campaignStatistics")
            .WithSummary("Returns the campaign's scan statistics and current occupancy.")
            .Produces<StatisticsResponse>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapGet("statistics.csv", ExportCsvAsync)
            .WithName("campaignStatisticsCsv")
            .WithSummary("Exports scan statistics as CSV, in 15-minute intervals.")
            .WithDescription(
                "The columns are `start` (UTC), `seen` (entry scans, whatever their outcome), `entries` "
                    + "(check-ins), `exits` (check-outs), `refused` (rejected scans) and `inside` (occupancy at the "
                    + "end of the interval). The file has at most 672 rows, which is one week of intervals."
            )
            .Produces(StatusCodes.Status200OK, contentType: "text/csv")
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<StatisticsResponse> GetStatisticsAsync(Caller caller, TallyService tally, string slug) =>
        ToResponse(await tally.GetStatisticsAsync(caller, slug), CampaignEndpoints.GetReaderIdMapper(caller));

    private static async Task<IResult> ExportCsvAsync(Caller caller, TallyService tally, string slug) =>
        Results.Text(FormatCsv(await tally.GetStatisticsAsync(caller, slug)), "text/csv", Encoding.UTF8);

    /// <summary>
    /// Formats the statistics as CSV (RFC 4180), with one row per 15 minutes. The "inside" column is the occupancy at
    /// the end of each interval. It is calculated backwards from the current occupancy.
    /// </summary>
    private static string FormatCsv(CampaignStatistics counts)
    {
        var csv = new StringBuilder("start,seen,entries,exits,refused,inside\r\n");
        var inside = counts.Counters.Inside - counts.Quarters.Sum(quarter => quarter.Entries - quarter.Exits);
        foreach (var quarter in counts.Quarters)
        {
            inside += quarter.Entries - quarter.Exits;
            var start = $"{quarter.Start:yyyy-MM-ddTHH:mm:ssZ}";
            csv.Append(
                CultureInfo.InvariantCulture,
                $"{start},{quarter.Seen},{quarter.Entries},{quarter.Exits},{quarter.Refused},{inside}\r\n"
            );
        }

        return csv.ToString();
    }

    private static StatisticsResponse ToResponse(CampaignStatistics counts, Func<Guid, Guid> readerId) =>
        new(
            Cursors.Format(counts.Cursor),
            counts.Seen,
            counts.Outcomes.Where(o => o.Outcome == ScanOutcome.First).Sum(o => o.Count),
            counts.Reordered,
            counts.Outcomes.ToDictionary(o => WireNames.Format(o.Outcome), o => o.Count, StringComparer.Ordinal),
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

/// <summary>The scan statistics of a campaign.</summary>
/// <param name="Cursor">The scan log position of the last scan included in the counts.</param>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="Certificates">
/// Despite its name, the number of successful check-in scans, including those undone later. A re-entry after a
/// check-out counts again.
/// </param>
/// <param name="Reordered">How many times a late upload changed which scan counts as an attendee's check-in.</param>
/// <param name="Outcomes">The number of scans by outcome name.</param>
/// <param name="Readers">The counts by reader, for at most 1,000 readers.</param>
/// <param name="Hours">
/// The scan counts per hour, by upload time. Hours without scans are omitted, and at most 168 hours are listed.
/// </param>
/// <param name="Inside">The number of certificates that are currently checked in.</param>
/// <param name="Entries">
/// The number of successful check-ins, excluding undone ones. Unlike <c>Certificates</c>, it decreases when a check-in
/// is undone. Entries minus exits is the number of attendees inside.
/// </param>
/// <param name="Exits">The number of exits, excluding undone ones.</param>
/// <param name="Capacity">The maximum occupancy, or null if none is set.</param>
/// <param name="Quarters">The counts in 15-minute intervals, by scan time. At most 672 intervals are included.</param>
public sealed record StatisticsResponse(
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

/// <summary>The scan counts of one reader.</summary>
/// <param name="ReaderId">The reader's UUID if the token has the tally.write scope, otherwise its public ID.</param>
/// <param name="ReaderName">The reader's name at the time of its last scan.</param>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="First">The number of scans that checked an attendee in.</param>
public sealed record ReaderStatistics(
    Guid ReaderId,
    string ReaderName,
    long Seen,
    long First,
    DateTimeOffset LastReceivedTime
);
