namespace Actors.Importing;

/// <summary>An error or warning for a row, with advice on how to fix it.</summary>
/// <param name="Code">The machine-readable error code.</param>
public sealed record ImportProblem(string Code, LocalizableText Text)
{
    /// <summary>Whether it explains the whole file, so that the console shows it once and not on each row.</summary>
    public bool IsAboutFile { get; init; }
}
