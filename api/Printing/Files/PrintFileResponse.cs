namespace Actors.Api.Printing;

/// <summary>A file to print.</summary>
/// <param name="Name">The file name that the owner provided.</param>
/// <param name="StoredName">The name under which the PDF can be downloaded, or null before the upload.</param>
/// <param name="Pages">The number of pages in the document, or 0 before the upload.</param>
/// <param name="Sheets">The number of sheets needed with the current options, or 0 before the upload.</param>
/// <param name="ExpiresAt">The time at which the file is deleted.</param>
/// <param name="Job">A print in progress, or else the last one to have ended. Null if there is none.</param>
/// <param name="IsGuest">Whether a guest sent the file.</param>
/// <param name="Allowance">The sheets of the sender. Null without a limit, or while a job is in progress.</param>
public sealed record PrintFileResponse(
    string Pin,
    string Name,
    string? StoredName,
    PrintOptions Options,
    int Pages,
    int Sheets,
    DateTimeOffset ExpiresAt,
    PrintJobProgressResponse? Job,
    bool IsGuest = false,
    SheetAllowance? Allowance = null
)
{
    /// <summary>The latest ten prints that count or will count, with their refunds, newest first.</summary>
    public ImmutableArray<FilePrint> Prints { get; init; } = [];

    /// <summary>The latest ten other prints, such as those that were refused or ended without a sheet.</summary>
    public ImmutableArray<FilePrint> UncountedPrints { get; init; } = [];
}

/// <summary>The progress of a file's print job. The numbers count only the sheets of this file.</summary>
/// <param name="TerminalName">The terminal's name, or null.</param>
/// <param name="Sheet">The sheets that have come out so far, or null if the terminal has not reported it.</param>
/// <param name="Of">The total number of sheets, if the terminal reported it.</param>
/// <param name="Reason">Why the job is waiting, has stopped or failed, or was cancelled or refused, or null.</param>
/// <param name="Printed">For a print that was cut short, the sheets that came out and were charged. Otherwise null.</param>
/// <param name="Refunded">For a print that was cut short, the sheets that did not come out. Otherwise null.</param>
/// <param name="IsSingleSidedInstead">Whether the file is set to two-sided, which this terminal cannot print.</param>
/// <param name="TerminalOfflineSince">For a job in progress, since when its terminal has been offline, or null.</param>
public sealed record PrintJobProgressResponse(
    Guid Id,
    string? TerminalName,
    PrintState State,
    int? Sheet,
    int? Of,
    string? Reason,
    DateTimeOffset QueuedAt,
    int? Printed,
    int? Refunded,
    bool IsSingleSidedInstead = false,
    DateTimeOffset? TerminalOfflineSince = null
);
