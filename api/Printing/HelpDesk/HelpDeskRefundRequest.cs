namespace Actors.Api.Printing;

/// <summary>A visitor's request for the refund of a print that did not come out.</summary>
/// <param name="Id">The print's ID.</param>
/// <param name="Owner">The member's surname and the last two characters of their number. Null for a guest.</param>
/// <param name="FileName">Null once the file is gone.</param>
/// <param name="Sheets">The sheets that were charged or, if none were, those that the print was to take.</param>
/// <param name="IsCharged">Whether the print has been charged, and is no longer in progress.</param>
/// <param name="TerminalName">Null if the terminal was removed.</param>
/// <param name="State">The print's state by now.</param>
public sealed record HelpDeskRefundRequest(
    Guid Id,
    RefundStatus Status,
    string? Owner,
    bool IsGuest,
    string? FileName,
    int Sheets,
    bool IsCharged,
    DateTimeOffset PrintedAt,
    DateTimeOffset AskedAt,
    string? TerminalName,
    ObservedTerminal Observed,
    PrintState? State
);

/// <summary>What was known of a terminal and its job when the visitor asked for a refund.</summary>
/// <param name="OfflineSince">Null if the terminal was connected, or had never been.</param>
/// <param name="PrinterProblem">The fault that stopped the print, or else that the terminal had reported, or null.
/// Not all terminals report.</param>
/// <param name="JobState">The print's state, or null if it is not known.</param>
/// <param name="JobReason">Why the job had stopped or failed, or null.</param>
public sealed record ObservedTerminal(
    bool IsConnected,
    DateTimeOffset? OfflineSince,
    string? PrinterProblem,
    PrintState? JobState,
    string? JobReason
);
