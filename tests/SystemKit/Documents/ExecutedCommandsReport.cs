namespace Actors.SystemKit;

/// <summary>
/// Writes artifacts/test-results/executed-commands.md, which lists each command block in the guides and whether it ran.
/// </summary>
public static class ExecutedCommandsReport
{
    private static readonly string s_resultsFolder = Repository.PathOf("artifacts/test-results");

    /// <summary>
    /// The commands in the guides that no test runs. Each key is a command prefix, and its value is the reason.
    /// </summary>
    public static IReadOnlyDictionary<string, string> UntestedCommands { get; } =
        new Dictionary<string, string>
        {
            ["dotnet test"] = "it runs the tests",
            [".ci/run"] = "it runs the tests",
            ["tests/install-prerequisites.sh"] = "it installs system packages",
            ["deploy/release.sh"] = ".ci/run --full runs it as a step of its own",
            ["bench "] = "measurements take minutes each and need an idle machine",
            ["kill -9"] = "it is the name of a fault, which tests/System.Tests/Cluster injects",
        };

    public static bool IsExemptFromTesting(string commands) =>
        commands
            .Split('\n')
            .All(line => UntestedCommands.Keys.Any(prefix => line.StartsWith(prefix, StringComparison.Ordinal)));

    /// <summary>
    /// Records that a command block ran. Each block gets its own file, because several test processes run concurrently.
    /// </summary>
    internal static void RecordExecution(CommandBlock block, IEnumerable<string> replaced)
    {
        var comparison = block.ExpectedOutput is null ? "" : ", output compared";
        var replacements = string.Concat(replaced.Select(example => $", `{example}` replaced"));
        WriteAtomically(GetRecordPath(block), $"ran{comparison}{replacements}");
    }

    /// <summary>Writes executed-commands.md from the records of all test processes.</summary>
    internal static void WriteReport()
    {
        var blocks = MarkdownFile
            .LoadGuides()
            .SelectMany(guide => guide.CommandBlocks)
            .Where(block => !IsExemptFromTesting(block.Commands))
            .Select(block =>
                (
                    Block: block,
                    Outcome: File.Exists(GetRecordPath(block)) ? File.ReadAllText(GetRecordPath(block)) : null
                )
            )
            .ToList();
        string[] lines =
        [
            "# Executed commands\n",
            $"{blocks.Count(row => row.Outcome is not null)} of {blocks.Count} blocks ran; "
                + "those of the deployment tests need `.ci/run --deployment`. No test runs:",
            .. UntestedCommands.Select(exception => $"- `{exception.Key}`: {exception.Value}"),
            .. blocks.Select(row =>
                $"\n**{row.Block.Location}**, {row.Block.Sections.LastOrDefault()}: {row.Outcome ?? "NOT RUN"}\n"
                + $"```sh\n{row.Block.Commands}\n```"
            ),
        ];
        WriteAtomically(Path.Combine(s_resultsFolder, "executed-commands.md"), string.Join('\n', lines) + '\n');
    }

    private static string GetRecordPath(CommandBlock block) =>
        Path.Combine(s_resultsFolder, "executed", $"{block.Document.Replace('/', '_')}.{block.Line}");

    private static void WriteAtomically(string path, string text)
    {
        var draft = $"{path}.{Guid.NewGuid():N}";
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(draft, text);
        File.Move(draft, path, overwrite: true);
    }
}
