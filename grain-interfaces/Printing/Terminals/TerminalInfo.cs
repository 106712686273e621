namespace Actors.Printing;

/// <summary>A snapshot of a terminal.</summary>
/// <param name="SeenAt">When the terminal was last connected, or null if it never was.</param>
/// <param name="Waiting">The number of jobs and commands that the terminal has not yet received.</param>
/// <param name="Jobs">The unfinished jobs, then the recently finished jobs. Each group is newest first.</param>
/// <param name="OpenJobs">The number of unfinished jobs at the start of <paramref name="Jobs"/>.</param>
/// <param name="PrinterAbilities">What the printer can do, or null if the terminal has not reported it.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.terminal-info")]
public sealed record TerminalInfo(
    string Id,
    bool IsConnected,
    DateTimeOffset? SeenAt,
    int Waiting,
    ImmutableArray<PrintJobInfo> Jobs,
    PrinterStatus? Printer = null,
    int OpenJobs = 0,
    PrinterAbilities? PrinterAbilities = null
)
{
    /// <summary>Identifies the last time that staff lifted the lock after wrong PINs, or null.</summary>
    [Id(0)]
    public Guid? UnlockId { get; init; }

    /// <summary>Returns since when the terminal has been offline, or null if it is connected or never was.</summary>
    public DateTimeOffset? GetOfflineSince() => IsConnected ? null : SeenAt;
}
