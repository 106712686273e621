namespace Actors.ApiKit.Simulation;

/// <summary>A fault that has been found and not yet fixed, with its shortest history.</summary>
internal sealed record KnownFailure(string Invariant, History History)
{
    public const string ListPath = "tests/known-failures.txt";

    private const string AnyHistoryMark = " (in any history)";

    /// <summary>Whether the invariant is so narrow that every history which breaks it has this cause.</summary>
    public bool IsOnlyCause { get; init; }

    /// <summary>Reads the entries of one module. The file describes its own format.</summary>
    public static List<KnownFailure> Read(Type setup) =>
        [
            .. File.ReadAllText(Repository.PathOf(ListPath))
                .ReplaceLineEndings("\n")
                .Split("\n\n")
                .Select(entry => entry.Split('\n').Where(line => line is not ([] or ['#', ..])).ToArray())
                .Where(lines => lines.Length > 0 && lines[1].Split('(')[0] == setup.Name)
                .Select(lines => new KnownFailure(
                    lines[0].Replace(AnyHistoryMark, "", StringComparison.Ordinal),
                    History.Parse(setup, string.Join('\n', lines[1..]))
                )
                {
                    IsOnlyCause = lines[0].EndsWith(AnyHistoryMark, StringComparison.Ordinal),
                }),
        ];

    /// <summary>Returns whether a run breaks the same invariant, and has the steps that lead to this fault.</summary>
    public bool Explains(Run run) =>
        run.Violation?.Invariant == Invariant && (IsOnlyCause || run.History.HasStepsOf(History));

    public override string ToString() => $"{Invariant}: {string.Join(' ', History.Steps)}";
}
