namespace Actors.Bench.Tallying;

/// <summary>
/// Measures the scanner page with 100,000 tickets, half of them used, in Chromium with the CPU throttled four times.
/// If <c>ACTORS_BASELINE</c> names the published programs of another commit, they are measured too.
/// </summary>
internal static class StadiumScanner
{
    private const int ScanSampleCount = 15;
    private const int MaxCatchUpRounds = 4;

    /// <summary>A phone that has missed more than 3,000 scans downloads a snapshot instead of the log.</summary>
    private const int MissedScanCount = 2_500;

    private static readonly (string Label, string Goal, Func<StadiumResults, string> GetValue)[] s_rows =
    [
        ("ready for offline use, first phone", "5 s", results => results.FirstOpening),
        ("ready for offline use, later phone", "5 s", results => results.LaterOpening),
        ("reopening offline, until an answer", "2 s", results => results.Reopening),
        ("a key in the search, until the results", "100 ms", results => results.Search),
        ("opening the roll, until the names", "", results => results.RollOpening),
        ("a scan's answer at rest", "", results => results.ScanAtRest),
        ("  while the roll first opens", "1.5 ×", results => results.ScanDuringRoll),
        ("  during a search", "1.5 ×", results => results.ScanDuringSearch),
        ("  during a catch-up of the log", "1.5 ×", results => results.ScanDuringLog),
        ("  during a snapshot download", "1.5 ×", results => results.ScanDuringSnapshot),
        ($"{OpeningCrowd.PhoneCount} phones opening at once", "", results => results.CrowdOpening),
        ("  scans at another door", "0, 1 s", results => results.ScansDuringCrowd),
        ("wrong or unconfirmed answers", "0", results => $"{results.WrongAnswerCount}"),
    ];

    /// <summary>Texts that match many tickets, or nearly match many, or match none.</summary>
    private static readonly string[] s_hardQueries = ["e", "ma ma", "a b c d", "mar zz", "xqzj", "de l"];

    public static async Task RunAsync(string[] arguments)
    {
        var isRollOnly = arguments is ["roll"];
        var current = await MeasureAsync(publishFolder: null, isRollOnly);
        PrintTable(current, baseline: null);
        if (Environment.GetEnvironmentVariable("ACTORS_BASELINE") is { } baselineFolder)
        {
            PrintTable(current, await MeasureAsync(baselineFolder, isRollOnly));
        }

        Environment.ExitCode = current.WrongAnswerCount == 0 ? 0 : 1;
    }

    private static void PrintTable(StadiumResults current, StadiumResults? baseline)
    {
        Console.WriteLine($"{"", -40} {"goal", -7} {"this commit", -40} {(baseline is null ? "" : "baseline")}");
        foreach (var (label, goal, getValue) in s_rows)
        {
            var baselineValue = baseline is null ? "" : getValue(baseline);
            Console.WriteLine($"{label, -40} {goal, -7} {getValue(current), -40} {baselineValue}");
        }
    }

    private static async Task<StadiumResults> MeasureAsync(string? publishFolder, bool isRollOnly)
    {
        var startedAt = Stopwatch.GetTimestamp();
        await using var stadium = await StadiumCampaign.CreateAsync(publishFolder);
        Console.WriteLine(
            $"{publishFolder ?? "This commit"}: {StadiumCampaign.TicketCount:N0} tickets imported and half of them "
                + $"scanned in {Stopwatch.GetElapsedTime(startedAt).TotalSeconds:0} s"
        );

        var results = new StadiumResults();
        await using (var first = await ThrottledPhone.CreateAsync(stadium))
        {
            results.FirstOpening = await first.MeasureOpeningAsync() ?? StadiumResults.TimedOut;
        }

        await using (var later = await ThrottledPhone.CreateAsync(stadium))
        {
            var opening = await later.MeasureOpeningAsync();
            results.LaterOpening = opening ?? StadiumResults.TimedOut;
            if (opening is not null)
            {
                await MeasureReadyPhoneAsync(stadium, later, results, isRollOnly);
            }
        }

        if (!isRollOnly)
        {
            await OpeningCrowd.MeasureAsync(stadium, results);
        }

        return results;
    }

    private static async Task MeasureReadyPhoneAsync(
        StadiumCampaign stadium,
        ThrottledPhone phone,
        StadiumResults results,
        bool isRollOnly
    )
    {
        var reopening = await phone.ReopenOfflineAndScanAsync(await stadium.ReadQrTextAsync(stadium.UsedTicket));
        results.Reopening = $"{reopening.Milliseconds / 1_000:0.0} s";
        results.CheckAnswer("a used ticket, offline", "duplicate", reopening.Tone);
        var unused = await phone.ScanAsync(await stadium.TakeUnusedQrTextAsync(), ScanCondition.AtRest);
        results.CheckAnswer("an unused ticket, offline", "admitted", unused?.Tone);
        await phone.SetOfflineAsync(isOffline: false);
        await phone.WaitUntilIdleAsync();

        // The first scans compile the page's code.
        _ = await CollectScansAsync(ScanCondition.AtRest, count: 5);
        var atRest = LatencySamples.From(await CollectScansAsync(ScanCondition.AtRest, ScanSampleCount));
        results.ScanAtRest = $"p50 {atRest.Percentile(0.5):0} ms ({atRest.Count} scans)";

        if (await phone.HasRollAsync())
        {
            results.ScanDuringRoll = Compare(await CollectScansAsync(ScanCondition.Roll, ScanSampleCount));
            await MeasureRollAsync(phone, results);
        }

        if (isRollOnly)
        {
            return;
        }

        await phone.TapAsync("open-search");
        await MeasureSearchAsync(stadium, phone, results);
        results.ScanDuringSearch = Compare(await CollectScansAsync(ScanCondition.Search, ScanSampleCount));
        await phone.TapAsync("search-back");

        results.ScanDuringLog = await MeasureCatchUpsAsync(ScanCondition.Log, MissScansAsync);
        results.ScanDuringSnapshot = await MeasureCatchUpsAsync(ScanCondition.Snapshot, phone.StartSnapshotAsync);

        async Task MissScansAsync()
        {
            await phone.SetOfflineAsync(isOffline: true);
            await stadium.ScanUnusedAsync(MissedScanCount);
            await phone.SetOfflineAsync(isOffline: false);
        }

        async Task<string> MeasureCatchUpsAsync(ScanCondition condition, Func<Task> startCatchUp)
        {
            var times = new List<double>();
            for (var round = 0; round < MaxCatchUpRounds && times.Count < ScanSampleCount; round++)
            {
                await startCatchUp();
                times.AddRange(await CollectScansAsync(condition, ScanSampleCount - times.Count));
                await phone.WaitUntilIdleAsync();
            }

            return Compare(times);
        }

        // Scans unused tickets for as long as the condition lasts.
        async Task<List<double>> CollectScansAsync(ScanCondition condition, int count)
        {
            var times = new List<double>();
            for (var i = 0; i < count; i++)
            {
                var answer = await phone.ScanAsync(await stadium.TakeUnusedQrTextAsync(), condition);
                if (answer is null)
                {
                    break;
                }

                results.CheckAnswer($"an unused ticket ({condition})", "admitted", answer.Tone);

                // An answer without the API is faster, and cannot be compared with the others.
                if (!answer.IsLocal)
                {
                    times.Add(answer.Milliseconds);
                }
            }

            return times;
        }

        string Compare(List<double> times)
        {
            var median = LatencySamples.From(times).Percentile(0.5);
            return $"{median / atRest.Percentile(0.5):0.0} ×: p50 {median:0} ms ({times.Count} scans)";
        }
    }

    private static async Task MeasureRollAsync(ThrottledPhone phone, StadiumResults results)
    {
        // The page parses its tickets only when the roll first opens.
        await phone.ReloadAsync();
        var first = await phone.OpenRollAsync();
        results.CheckAnswer(
            "the size of the roll",
            $"{StadiumCampaign.TicketCount}",
            $"{await phone.CountRollAsync()}"
        );
        await phone.TapAsync("roll-back");
        var again = await phone.OpenRollAsync();
        await phone.TapAsync("roll-back");
        results.RollOpening = $"{first / 1_000:0.0} s, then {again / 1_000:0.0} s";
    }

    private static async Task MeasureSearchAsync(StadiumCampaign stadium, ThrottledPhone phone, StadiumResults results)
    {
        var ticket = stadium.UsedTicket;
        var times = new List<double>(await phone.TypeInSearchAsync(ticket.Name));
        var found = await phone.ReadSearchResultsAsync();
        var isFound = found.Contains(ticket.Name, StringComparison.Ordinal);
        results.CheckAnswer($"a search for {ticket.Name}", "found", isFound ? "found" : found);

        foreach (var text in s_hardQueries)
        {
            times.AddRange(await phone.TypeInSearchAsync(text));
        }

        var samples = LatencySamples.From(times);
        results.Search = $"p50 {samples.Percentile(0.5):0} ms, max {times.Max():0} ms ({times.Count} keys)";
    }
}
