namespace Actors.Api.Tallying.Reports;

/// <summary>Endpoints for a campaign's scan statistics, as JSON and as CSV.</summary>
internal static class StatisticsEndpoints
{
    public static void MapStatistics(this IEndpointRouteBuilder app)
    {
        var campaigns = app.MapGroup("/api/campaigns/{slug}")
            .WithTags("Campaigns")
            .RequireCampaignScope(TallyScopes.Read);
        campaigns
            .MapGet("statistics", GetStatisticsAsync)
            .WithName("getCampaignStatistics")
            .WithSummary("Returns the campaign's scan statistics and current occupancy.");
        campaigns
            .MapGet("statistics.csv", ExportCsvAsync)
            .WithName("exportCampaignStatisticsCsv")
            .WithSummary("Exports scan statistics as CSV, in 15-minute intervals.")
            .WithDescription(
                "The columns are `start` (UTC), `seen` (entry scans, whatever their answer), `entries` "
                    + "(check-ins), `exits` (check-outs), `refused` (rejected scans) and `inside` (occupancy at the "
                    + "end of the interval). Entries, exits and occupancy are those of the main zone. The file has at "
                    + "most 672 rows, which is one week of intervals. With `language`, the headers and the delimiter "
                    + "are those of that language, and times are in the event's time zone."
            )
            .ProducesFile("text/csv");
    }

    private static async Task<StatisticsResponse> GetStatisticsAsync(
        Caller caller,
        CampaignService tally,
        string slug
    ) => ToResponse(await tally.GetStatisticsAsync(caller, slug));

    private static async Task<IResult> ExportCsvAsync(
        Caller caller,
        CampaignService tally,
        EntryRulesLookup rules,
        string slug,
        string? language
    )
    {
        var counts = await tally.GetStatisticsAsync(caller, slug);
        if (language is null)
        {
            return Results.Text(FormatCsv(counts), "text/csv", Encoding.UTF8);
        }

        var timeZone = TimeZones.Find((await rules.GetCurrentAsync(slug)).Event.TimeZone);
        var csv = FormatForExcel(counts, AttendanceEndpoints.ParseLanguage(language), timeZone);
        byte[] content = [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(csv)];
        return Results.File(content, "text/csv; charset=utf-8", $"{slug}-statistics.csv");
    }

    private static string FormatForExcel(CampaignStatistics counts, Language language, TimeZoneInfo timeZone)
    {
        var delimiter = AttendanceFile.GetCsvDelimiter(language);
        string[] header =
        [
            language.TranslatePlain(Translatable("Start ({timeZone})", timeZone.Id)),
            language.L("Entry scans"),
            language.L("Check-ins"),
            language.L("Check-outs"),
            language.L("Refused scans"),
            language.L("Inside at the end"),
        ];
        var csv = new StringBuilder().AppendJoin(delimiter, header).Append("\r\n");
        foreach (var quarter in counts.Quarters)
        {
            var start = timeZone.ToLocalTime(quarter.Start).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
            csv.AppendJoin(
                    delimiter,
                    start,
                    quarter.Seen,
                    quarter.Entries,
                    quarter.Exits,
                    quarter.Refused,
                    quarter.Inside
                )
                .Append("\r\n");
        }

        return csv.ToString();
    }

    /// <summary>
    /// Formats the statistics as CSV (RFC 4180), with one row per 15 minutes. The "inside" column is the main zone's
    /// occupancy at the end of each interval.
    /// </summary>
    private static string FormatCsv(CampaignStatistics counts)
    {
        var csv = new StringBuilder("start,seen,entries,exits,refused,inside\r\n");
        foreach (var quarter in counts.Quarters)
        {
            var start = $"{quarter.Start:yyyy-MM-ddTHH:mm:ssZ}";
            csv.Append(
                CultureInfo.InvariantCulture,
                $"{start},{quarter.Seen},{quarter.Entries},{quarter.Exits},{quarter.Refused},{quarter.Inside}\r\n"
            );
        }

        return csv.ToString();
    }

    private static StatisticsResponse ToResponse(CampaignStatistics counts) =>
        new(
            Cursors.Format(counts.Cursor),
            counts.Seen,
            counts.Scans.Where(count => count.Summary.Effect == ScanEffect.CheckedIn).Sum(count => count.Count),
            counts.Reordered,
            CountByAnswer(counts.Scans),
            [.. GetBreakdown(counts.Scans)],
            [
                .. counts.Readers.Select(r => new ReaderStatistics(
                    ReaderRules.GetPublicId(r.ReaderId),
                    r.ReaderName,
                    r.Seen,
                    r.First,
                    r.LastReceivedAt
                )),
            ],
            [.. counts.Hours.Select(hour => new HourStatistics(hour.Start, hour.Seen, hour.First))],
            counts.Counters.Inside,
            counts.Counters.Entries,
            counts.Counters.Exits,
            counts.Counters.Capacity,
            counts.Counters.Gates,
            counts.Quarters,
            GetZoneStatistics(counts.Counters)
        );

    private static Dictionary<string, ZoneStatistics> GetZoneStatistics(CampaignCounters counters) =>
        counters.Zones.ToDictionary(
            zone => zone.Zone,
            zone => new ZoneStatistics(zone.GetInsideAt(counters.CountedAt), zone.Entries, zone.Exits, zone.Capacity)
        );

    private static Dictionary<string, long> CountByAnswer(IEnumerable<ScanCount> counts) =>
        counts
            .Where(count => count.Summary.Answer is not null)
            .GroupBy(count => count.Summary.Answer!.Value, count => count.Count)
            .OrderBy(answer => answer.Key)
            .ToDictionary(answer => WireNames.Format(answer.Key), answer => answer.Sum(), StringComparer.Ordinal);

    private static IEnumerable<ScanStatistics> GetBreakdown(IEnumerable<ScanCount> counts) =>
        from count in counts
        let scan = count.Summary
        orderby scan.Type, scan.Answer, scan.Effect, scan.ConflictReason
        select new ScanStatistics(
            WireNames.Format(scan.Type),
            WireNames.FormatOrNull(scan.Answer),
            scan.Effect,
            WireNames.FormatOrNull(scan.ConflictReason),
            count.Count
        );
}

/// <summary>The scan statistics of a campaign.</summary>
/// <param name="Cursor">The scan log position of the last scan included in the counts.</param>
/// <param name="Seen">
/// The number of entry scans in all zones, including those that the API refused but not those that a door refused.
/// </param>
/// <param name="CheckIns">
/// The number of check-ins in all zones that opened no conflict, including those undone later. A re-entry
/// counts again.
/// </param>
/// <param name="Reordered">How many times a late upload turned a later check-in into a conflict.</param>
/// <param name="Answers">The number of scans by what the door said, such as <c>admitted</c>.</param>
/// <param name="Breakdown">The number of scans and undos by type, answer and effect.</param>
/// <param name="Readers">The counts by reader, for at most 1,000 readers.</param>
/// <param name="Hours">
/// The scan counts per hour, by upload time. Hours without scans are omitted, and at most 168 hours are listed.
/// </param>
/// <param name="Inside">The number of certificates that are currently checked in to the main zone.</param>
/// <param name="Entries">
/// The number of check-ins to the main zone, excluding undone ones. It includes tickets that were admitted twice, so
/// entries minus exits can be more than the number of attendees inside.
/// </param>
/// <param name="Exits">The number of check-outs from the main zone, excluding undone and automatic ones.</param>
/// <param name="Capacity">The capacity of the main zone, or null if none is set.</param>
/// <param name="Quarters">The counts in 15-minute intervals, by scan time. At most 672 intervals are included.</param>
/// <param name="Zones">The counts of each zone, by zone ID.</param>
public sealed record StatisticsResponse(
    string Cursor,
    long Seen,
    long CheckIns,
    long Reordered,
    IReadOnlyDictionary<string, long> Answers,
    IReadOnlyList<ScanStatistics> Breakdown,
    IReadOnlyList<ReaderStatistics> Readers,
    IReadOnlyList<HourStatistics> Hours,
    long Inside,
    long Entries,
    long Exits,
    int? Capacity,
    IReadOnlyList<GateCount> Gates,
    IReadOnlyList<QuarterCount> Quarters,
    IReadOnlyDictionary<string, ZoneStatistics> Zones
);

/// <summary>The number of events that have these values in the scan log.</summary>
public sealed record ScanStatistics(string Type, string? Answer, ScanEffect Effect, string? ConflictReason, long Count);

/// <summary>The scan counts of one hour.</summary>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="CheckIns">The number of scans that checked an attendee in.</param>
public sealed record HourStatistics(DateTimeOffset Start, long Seen, long CheckIns);

/// <summary>The counts of one zone.</summary>
/// <param name="Inside">The number of certificates that are currently checked in.</param>
/// <param name="Entries">The number of check-ins, including conflicts and excluding undone ones.</param>
/// <param name="Exits">The number of check-outs, excluding undone and automatic ones.</param>
/// <param name="Capacity">The number of places, or null for no limit.</param>
public sealed record ZoneStatistics(long Inside, long Entries, long Exits, int? Capacity);

/// <summary>The scan counts of one reader.</summary>
/// <param name="ReaderName">The reader's name at the time of its last scan.</param>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="CheckIns">The number of scans that checked an attendee in.</param>
public sealed record ReaderStatistics(
    Guid ReaderId,
    string ReaderName,
    long Seen,
    long CheckIns,
    DateTimeOffset LastReceivedTime
);
