namespace Actors.Printing;

/// <summary>A file in the help desk's list (a row of the <c>print_file</c> table).</summary>
/// <param name="At">When the latest print was requested, or the upload time if the file was never printed.</param>
/// <param name="Stage"><c>waiting</c>, <c>printed</c> or <c>failed</c>.</param>
/// <param name="OverLimitAt">When the file last exceeded a limit, or null if it was printed or changed since.</param>
public sealed record ListedFile(
    Guid Id,
    string Pin,
    string Name,
    string? Owner,
    int Sheets,
    DateTimeOffset ExpiresAt,
    DateTimeOffset At,
    string Stage,
    PrintState? State,
    string? Reason,
    string? Terminal,
    Guid? Job,
    DateTimeOffset? OverLimitAt = null
);
