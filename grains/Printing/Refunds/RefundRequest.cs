namespace Actors.Printing;

/// <summary>A visitor's report that a print did not come out, with what was known of its terminal then.</summary>
/// <param name="Id">The print's ID.</param>
/// <param name="Member">The member's ID, or <see cref="GuestAccount.Id"/>.</param>
/// <param name="Job">The print's job if it had not ended, or null.</param>
/// <param name="JobState">Null if the print had no job, or the terminal no longer remembered it.</param>
/// <param name="SeenAt">When the terminal was last connected, or null if it never was.</param>
/// <param name="Charged">The sheets that the print is charged by now, or null. It is read from the print log.</param>
/// <param name="FileName">Null once the file is gone. It is read from the list of files.</param>
public sealed record RefundRequest(
    Guid Id,
    Guid File,
    long Member,
    string Terminal,
    Guid? Job,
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
    string? FileName = null
);
