namespace Actors.Bench.Tallying;

/// <summary>One column of the table that <see cref="StadiumScanner"/> prints.</summary>
internal sealed class StadiumResults
{
    public const string TimedOut = "over 60 s";

    /// <summary>The value of a measurement that depends on one that timed out.</summary>
    private const string Skipped = "skipped";

    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(60);

    public string FirstOpening { get; set; } = Skipped;

    public string LaterOpening { get; set; } = Skipped;

    public string Reopening { get; set; } = Skipped;

    public string Search { get; set; } = Skipped;

    public string ScanAtRest { get; set; } = Skipped;

    public string ScanDuringSearch { get; set; } = Skipped;

    public string RollOpening { get; set; } = Skipped;

    public string ScanDuringRoll { get; set; } = Skipped;

    public string ScanDuringLog { get; set; } = Skipped;

    public string ScanDuringSnapshot { get; set; } = Skipped;

    public string CrowdOpening { get; set; } = Skipped;

    public string ScansDuringCrowd { get; set; } = Skipped;

    public int WrongAnswerCount { get; private set; }

    public void CheckAnswer(string subject, string expected, string? actual)
    {
        if (actual != expected)
        {
            WrongAnswerCount++;
            Console.WriteLine($"Wrong answer to {subject}: expected \"{expected}\", got \"{actual}\".");
        }
    }
}
