using Actors.Bench.SignUps;
using Actors.Meetings;
using Actors.Notifications;
using Actors.Permits;
using Actors.Printing;
using Actors.Storage;

namespace Actors.Bench.Storage;

/// <summary>
/// Times the report of a year. The check-ins are real tickets and scans, because distinct visitors are counted from
/// those. The other modules' facts are written as their stores write them, but without their records.
/// </summary>
internal static class YearReport
{
    private const int Rounds = 5;
    private const int Tickets = 50_000;
    private const int RecordsPerWrite = 2_000;

    public static async Task RunAsync(string[] arguments)
    {
        var count = arguments is [var text, ..] ? int.Parse(text, CultureInfo.InvariantCulture) : 1_000_000;
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        var year = today.Year - 1;
        var folder = Directory.CreateTempSubdirectory("actors-year-").FullName;
        await Museum.CreateAsync(publishFolder: null, Tickets, folder);
        var prints = await AddFactsAsync(folder, year, count);
        await using var site = await SignUpSite.StartAsync();
        await site.LoadDataAsync(folder);
        Directory.Delete(folder, recursive: true);

        var wholeYear = $"from={year}-01-01&to={year}-12-31";
        (string Name, string Path)[] requests =
        [
            ("floor: the list of modules", "/api/organisation/modules"),
            ("last year", $"/api/reports?{wholeYear}"),
            ("last year as a workbook", $"/api/reports.xlsx?{wholeYear}"),
            ("one month", $"/api/reports?from={year}-12-01&to={year}-12-31"),
            ("the last 12 months", "/api/reports"),
            ("ten years", $"/api/reports?from={year - 9}-01-01&to={year}-12-31"),
        ];
        Console.WriteLine($"{"Time in ms", -30} {"first", 7} {"median", 7}");
        foreach (var (name, path) in requests)
        {
            var times = new List<double>();
            while (times.Count <= Rounds)
            {
                var began = Stopwatch.GetTimestamp();
                await site.Staff.GetByteArrayAsync(path);
                times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            }

            Console.WriteLine($"{name, -30} {times[0], 7:0} {times.Skip(1).Order().ElementAt(Rounds / 2), 7:0}");
        }

        var reported = FindValue(await site.Staff.GetFromJsonAsync<JsonElement>(requests[1].Path), "prints");
        Console.WriteLine($"The report has {reported} of {prints} prints.");
        Environment.ExitCode = reported == prints ? 0 : 1;
    }

    private static long FindValue(JsonElement report, string name) =>
        report
            .GetProperty("modules")
            .EnumerateArray()
            .SelectMany(module => module.GetProperty("figures").EnumerateArray())
            .Single(figure => figure.GetProperty("name").ValueEquals(name))
            .GetProperty("value")
            .GetInt64();

    /// <returns>The number of prints.</returns>
    private static async Task<long> AddFactsAsync(string folder, int year, int count)
    {
        using var database = new SqliteFile(folder);
        var tables = new RebuildTables(database.Connection);
        var random = new Random(year);
        var (facts, prints) = (0, 0L);
        database.Execute("BEGIN TRANSACTION");
        while (facts < count)
        {
            var records = Enumerable
                .Range(facts, RecordsPerWrite)
                .Select(i => new RecordFacts($"bench:{i}", CreateFacts(random, year)))
                .ToList();
            await tables.ExecuteAsync(tables.Totals.Set(records));
            facts += records.Sum(record => record.Facts.Count());
            prints += records
                .SelectMany(record => record.Facts)
                .Count(fact => fact.Measure == PrintMeasures.ByTerminal.Prints);
        }

        database.Execute("COMMIT TRANSACTION");
        Console.WriteLine($"{facts} facts and the check-ins make {database.Count("total")} totals.");
        return prints;
    }

    private static Fact[] CreateFacts(Random random, int year)
    {
        var at = new DateTimeOffset(year, 1, 1, 8, 0, 0, TimeSpan.Zero)
            .AddDays(random.Next(365))
            .AddMinutes(random.Next(600));
        var (terminal, group, department) = ($"{random.Next(20)}", $"{random.Next(5)}", $"{random.Next(10)}");
        var (sheets, delay) = (random.Next(1, 20), random.Next(600));
        var decidedAt = at.AddDays(delay / 10.0);
        return random.Next(10) switch
        {
            0 => [new(MeetingTotals.GetMeasure(random.GetItems(Enum.GetValues<MeetingOutcome>(), 1)[0]), at, 1, group)],
            1 =>
            [
                new(PermitMeasures.Submitted, at, 1, department),
                new(PermitMeasures.Accepted, decidedAt, 1, department),
                new(PermitMeasures.Delay, decidedAt, 1, $"{department}{PermitMeasures.Separator}{delay}"),
                new(PermitMeasures.Backlog, at, 1, $"{department}{PermitMeasures.Separator}0"),
                new(PermitMeasures.Backlog, decidedAt, -1, $"{department}{PermitMeasures.Separator}0"),
            ],
            < 6 =>
            [
                new(PrintMeasures.ByTerminal.Prints, at, 1, terminal),
                new(PrintMeasures.ByTerminal.Sheets, at, sheets, terminal),
                new(PrintMeasures.ByGroup.Prints, at, 1, group),
                new(PrintMeasures.ByGroup.Sheets, at, sheets, group),
            ],
            _ => [new(NotificationMeasures.Notifications, at), new(NotificationMeasures.SentPushes, at)],
        };
    }
}
