namespace Actors.Api.Printing;

/// <summary>The response of <see cref="PdfWorker"/> for one file.</summary>
/// <param name="Pages">The page count, or null if the file cannot be printed.</param>
/// <param name="Refusal">Why the file cannot be printed, or null if it is merely unreadable.</param>
internal readonly record struct PdfCheckResult(int? Pages, Problem? Refusal = null)
{
    public static PdfCheckResult Unreadable => default;

    public static PdfCheckResult Refused(Problem problem) => new(Pages: null, problem);

    public static PdfCheckResult FromLine(string line) =>
        int.TryParse(line, NumberStyles.None, CultureInfo.InvariantCulture, out var pages)
            ? new(pages)
            : new(Pages: null, PrintProblems.Find(line));

    public string ToLine() => Pages?.ToString(CultureInfo.InvariantCulture) ?? Refusal?.Code ?? "refused";

    /// <summary>Returns the error to report for a PDF that was rejected.</summary>
    public Problem ToProblem() => Refusal ?? PrintProblems.FileCorrupted;
}
