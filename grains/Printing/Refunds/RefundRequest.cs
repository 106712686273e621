namespace Actors.Printing;

/// <summary>A visitor's report that a print did not come out, with what was known of its terminal then.</summary>
/// <param name="Id">The print's ID.</param>
/// <param name="Member">The member's ID, or <see cref="GuestAccount.Id"/>.</param>
/// <param name="JobState">The print's state, or null if it is not known.</param>
/// <param name="SeenAt">When the terminal was last connected, or null if it never was.</param>
/// <param name="Charged">The sheets that the print is charged, or null if it has none or is in progress.</param>
/// <param name="FileName">Null once the file is gone. It is read from the list of files.</param>
/// <param name="State">The print's state by now. It is read from its record.</param>
public sealed record RefundRequest(
    Guid Id,
    Guid File,
    long Member,
    string Terminal,
    int Sheets,
    DateTimeOffset PrintedAt,
    DateTimeOffset AskedAt,
    PrintState? JobState,
    string? JobReason,
    bool IsConnected,
    DateTimeOffset? SeenAt,
    string? PrinterProblem,
    RefundStatus Status = RefundStatus.Requested,
    int? Charged = null,
    string? FileName = null,
    PrintState? State = null
);
