namespace Actors.Importing;

/// <summary>A row of the file and its import outcome.</summary>
/// <param name="Details">A summary of the row for display, such as the email address and ticket number.</param>
public sealed record ImportRow(
    SheetRow Source,
    string Name,
    string Details,
    ImportOutcome Outcome,
    ImportProblem? Problem = null
)
{
    /// <summary>The warnings for a row that is not rejected but should be reviewed.</summary>
    public ImmutableArray<ImportProblem> Warnings { get; init; } = [];

    /// <summary>The stored values that the row replaces.</summary>
    public ImmutableArray<ImportChange> Changes { get; init; } = [];

    public static string JoinDetails(params string?[] values) =>
        string.Join(" · ", Array.FindAll(values, value => !string.IsNullOrEmpty(value)));

    public ImportRow WarnIfProblem(ImportProblem? problem) =>
        problem is null ? this : this with { Warnings = Warnings.Add(problem) };

    public ImportRow RejectIfProblem(ImportProblem? problem) =>
        problem is null ? this : this with { Outcome = ImportOutcome.Refused, Problem = problem, Changes = [] };
}
