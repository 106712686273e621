namespace Actors.Api.Printing;

/// <summary>A terminal and its current status.</summary>
/// <param name="SeenAt">The time at which the terminal was last connected, or null if it has never connected.</param>
/// <param name="Waiting">The number of jobs and commands that the terminal has not yet received.</param>
/// <param name="Jobs">The unfinished jobs, followed by the most recently finished ones.</param>
/// <param name="Printer">The last reported printer status, or null if the terminal has not reported one.</param>
/// <param name="Abilities">What the printer can do, or null if the terminal has not reported it.</param>
/// <param name="PinLockedUntil">
/// The time until which the terminal refuses every PIN after wrong ones, rounded up to a minute, or null. Its QR code
/// works meanwhile.
/// </param>
public sealed record TerminalResponse(
    string Id,
    string Name,
    bool Connected,
    DateTimeOffset? SeenAt,
    int Waiting,
    ImmutableArray<TerminalJobResponse> Jobs,
    PrinterStatus? Printer,
    PrinterAbilities? Abilities = null,
    DateTimeOffset? PinLockedUntil = null
);
