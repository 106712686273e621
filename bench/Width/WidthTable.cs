namespace Actors.Bench.Width;

/// <summary>Prints a workload's costs per item as a Markdown table.</summary>
internal static class WidthTable
{
    private static readonly string[] s_columns =
    [
        "step",
        "by",
        "items",
        "CPU ms",
        "growth",
        "kB written",
        "peak MB",
        "seconds",
        "× floor",
    ];

    private static readonly string[] s_baselineColumns = ["baseline CPU ms", "baseline kB", "baseline seconds"];

    /// <param name="usual">The run that the growth is relative to.</param>
    /// <param name="largest">The run whose figures are printed.</param>
    public static async Task PrintAsync(string name, WorkloadRun usual, WorkloadRun largest, WorkloadRun? baseline)
    {
        string[] columns = [.. s_columns, .. baseline is null ? [] : s_baselineColumns];
        Console.WriteLine($"\n### {name}");
        PrintRow(columns);
        PrintRow(columns.Select((_, index) => index < 2 ? "---" : "--:"));
        foreach (var (step, cost) in largest.Costs)
        {
            List<string> cells = [step.Name, $"{step.Interface}".ToLowerInvariant()];
            if (cost is not null)
            {
                cells.AddRange(await DescribeAsync(step, cost, usual.Costs.GetValueOrDefault(step)));
            }

            if (cost is not null && baseline?.Costs.GetValueOrDefault(step) is { } before)
            {
                cells.Add(Format(before.MillisecondsPerItem));
                cells.Add(Format(before.KilobytesPerItem));
                cells.Add(Format(before.Elapsed.TotalSeconds));
            }

            PrintRow(cells.Concat(Enumerable.Repeat("", columns.Length - cells.Count)));
        }

        Console.WriteLine();
        foreach (var floor in largest.Costs.Keys.Select(step => step.Floor).Distinct())
        {
            Console.WriteLine($"- floor \"{floor.Name}\": {Format(await floor.GetMillisecondsAsync())} ms");
        }

        PrintNotes("this version", largest);
        PrintNotes("usual size", usual == largest ? null : usual);
        PrintNotes("baseline", baseline);
    }

    private static async Task<string[]> DescribeAsync(Step step, Cost cost, Cost? usual) =>
        [
            $"{cost.Items:N0}",
            Format(cost.MillisecondsPerItem),
            usual is null ? "" : $"{cost.MillisecondsPerItem / usual.MillisecondsPerItem:0.0}",
            Format(cost.KilobytesPerItem),
            $"{cost.PeakMegabytes}",
            Format(cost.Elapsed.TotalSeconds),
            $"{Format(cost.MillisecondsPerItem / await step.Floor.GetMillisecondsAsync())} {step.Floor.Name}",
        ];

    private static string Format(double value) =>
        value switch
        {
            >= 10 or 0 => $"{value:N0}",
            >= 1 => $"{value:0.0}",
            >= 0.1 => $"{value:0.00}",
            _ => $"{value:0.000}",
        };

    private static void PrintRow(IEnumerable<string> cells) => Console.WriteLine($"| {string.Join(" | ", cells)} |");

    private static void PrintNotes(string label, WorkloadRun? run) =>
        run?.Notes.ForEach(note => Console.WriteLine($"- {label}: {note}"));
}
