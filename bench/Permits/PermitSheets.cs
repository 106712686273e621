using Actors.Localization;
using Actors.Permits;

namespace Actors.Bench.Permits;

/// <summary>
/// Measures the time and memory needed to export 100,000 dossiers as Excel workbooks. The baseline is npm's exceljs.
/// Each round uses a new process.
/// </summary>
internal static class PermitSheets
{
    private const string WriteArgument = "write";
    private const int Rounds = 3;
    private const int DossierCount = 100_000;
    private static readonly DossierGroup s_group = new("75", "75 - Paris");
    private static readonly DateOnly s_month = new(2026, 2, 1);

    public static async Task RunAsync(string[] arguments)
    {
        if (arguments is [WriteArgument, var kind, var target])
        {
            await WriteTwiceAsync(kind, target);
            return;
        }

        var exceljs = await NodeFolder.PrepareAsync("Permits", "exceljs");
        var file = Path.GetTempFileName();
        try
        {
            foreach (var what in new[] { "both", "alerts", "report" })
            {
                Console.WriteLine($"{what} of {DossierCount:N0} dossiers, medians of {Rounds} processes each");
                var whole = await MeasureAsync("baseline: exceljs", file, baseline: null, () =>
                    exceljs.StartNode("write.mjs", what, "whole", $"{DossierCount}", file)
                );
                await MeasureAsync("exceljs, its streaming writer", file, whole, () =>
                    exceljs.StartNode("write.mjs", what, "streaming", $"{DossierCount}", file)
                );
                await MeasureAsync("this project", file, whole, () => StartWriterProcess(what, file));
            }
        }
        finally
        {
            File.Delete(file);
        }
    }

    private static async Task<ExportCost> MeasureAsync(
        string name,
        string file,
        ExportCost? baseline,
        Func<Process> start
    )
    {
        var costs = new List<ExportCost>();
        for (var round = 0; round < Rounds; round++)
        {
            using var process = start();
            var lines = (await process.StandardOutput.ReadToEndAsync()).Trim().Split('\n');
            await process.WaitForExitAsync();
            costs.Add(
                process.ExitCode == 0
                    ? ExportCost.Parse(lines[^1])
                    : throw new InvalidOperationException($"{name} failed.")
            );
        }

        var median = new ExportCost(
            Median(costs, cost => cost.FirstWriteMs),
            Median(costs, cost => cost.SecondWriteMs),
            Median(costs, cost => cost.PeakWorkingSetMb),
            Median(costs, cost => cost.WorkingSetGrowthMb)
        );
        Console.WriteLine(
            $"{name, -32} {median.FirstWriteMs, 6} ms, the second {median.SecondWriteMs, 6} ms; {median.PeakWorkingSetMb, 4} MB at most, "
                + $"{median.WorkingSetGrowthMb, 4} more than before; {new FileInfo(file).Length / 1024.0 / 1024:0.0} MB file"
        );
        if (baseline is not null)
        {
            Console.WriteLine(
                $"{"", -32} {(double)baseline.FirstWriteMs / median.FirstWriteMs:0.0} times as fast, the second "
                    + $"{(double)baseline.SecondWriteMs / median.SecondWriteMs:0.0}; "
                    + $"{(double)median.PeakWorkingSetMb / baseline.PeakWorkingSetMb:0.00} of the memory, "
                    + $"{(double)median.WorkingSetGrowthMb / baseline.WorkingSetGrowthMb:0.00} of its growth"
            );
        }

        return median;
    }

    private static int Median(List<ExportCost> costs, Func<ExportCost, int> part) =>
        costs.Select(part).Order().ElementAt(Rounds / 2);

    private static Process StartWriterProcess(string what, string file)
    {
        string[] program = Path.GetFileNameWithoutExtension(Environment.ProcessPath) is "dotnet"
            ? [typeof(PermitSheets).Assembly.Location]
            : [];
        return Process.Start(
            new ProcessStartInfo(Environment.ProcessPath!, [.. program, "permit-sheets", WriteArgument, what, file])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
            }
        )!;
    }

    private static async Task WriteTwiceAsync(string what, string file)
    {
        var before = GetPeakMegabytes();
        var first = await WriteAsync(what, file);
        var peak = GetPeakMegabytes();
        Console.WriteLine($"{first} {await WriteAsync(what, file)} {peak} {peak - before}");
    }

    private static async Task<int> WriteAsync(string what, string file)
    {
        var began = Stopwatch.GetTimestamp();
        if (what != "report")
        {
            await using var output = File.Create(file);
            await AlertWorkbook.WriteAsync(
                CreateAlertsAsync(),
                DossierLinks.Default,
                Language.English,
                output,
                CancellationToken.None
            );
        }

        if (what != "alerts")
        {
            await using var output = File.Create(file);
            await ReportWorkbook.WriteAsync(CreateReport(), Language.English, output, CancellationToken.None);
        }

        return (int)Stopwatch.GetElapsedTime(began).TotalMilliseconds;
    }

    private static int GetPeakMegabytes()
    {
        using var self = Process.GetCurrentProcess();
        return (int)(self.PeakWorkingSet64 >> 20);
    }

    private static async IAsyncEnumerable<PermitAlert> CreateAlertsAsync()
    {
        await Task.CompletedTask;
        for (var number = 1_000_000; number < 1_000_000 + DossierCount; number++)
        {
            yield return new PermitAlert
            {
                Key = $"1234-{number}",
                Code = AlertCode.StartMissing,
                Group = s_group,
                OpenedAt = DateTimeOffset.UnixEpoch,
                Instructors = "ada.lovelace@direccte.gouv.fr, grace.hopper@direccte.gouv.fr",
            };
        }
    }

    private static ReportDocument CreateReport()
    {
        var quarter = new ReportCategory(
            [.. Enumerable.Range(1_000_000, DossierCount / 4).Select(number => $"1234-{number}")],
            [.. Enumerable.Range(0, 10).Select(place => new NationalityCount($"Nationalité {place}", 100 - place))]
        );
        var period = FigurePeriod.OfMonth(s_month);
        var figures = new Figures(period.From, period.To);
        return new ReportDocument(
            new MonthlyReport(s_group, s_month, quarter, quarter, quarter, quarter),
            new Overview(period, figures, figures)
            {
                Department = s_group,
                Months = [figures],
                HasDossiers = true,
            },
            DossierLinks.Default
        );
    }

    /// <summary>
    /// The measurements of one process, which writes the workbook twice. The memory figures cover only the first write.
    /// </summary>
    private sealed record ExportCost(int FirstWriteMs, int SecondWriteMs, int PeakWorkingSetMb, int WorkingSetGrowthMb)
    {
        public static ExportCost Parse(string line)
        {
            var parts = line.Split(' ').Select(part => int.Parse(part, CultureInfo.InvariantCulture)).ToList();
            return new(parts[0], parts[1], parts[2], parts[3]);
        }
    }
}
