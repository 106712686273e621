namespace Actors.Api.Printing;

/// <summary>A file in the help desk's list of uploaded files.</summary>
/// <param name="Owner">
/// The owner's surname and the last two characters of their number. Null if the file has no owner.
/// </param>
/// <param name="At">When the latest print was requested, or the upload time if the file was never printed.</param>
/// <param name="Stage">One of waiting, printed or failed.</param>
/// <param name="State">The state of the latest print, or null if the file has never been printed.</param>
/// <param name="Reason">Why the latest print stopped or failed, if the terminal reported a reason.</param>
/// <param name="TerminalName">The name of the terminal used for the latest print, or null.</param>
/// <param name="Charges">The prints charged to the file's owner, oldest first.</param>
/// <param name="IsGuest">Whether a guest sent the file.</param>
/// <param name="Release">Set if the file has exceeded a limit since its last print, or has an unused release.</param>
public sealed record HelpDeskFile(
    Guid Id,
    string Name,
    string? Owner,
    int Sheets,
    DateTimeOffset At,
    DateTimeOffset ExpiresAt,
    string Stage,
    PrintState? State,
    string? Reason,
    string? TerminalName,
    ImmutableArray<PrintCharge> Charges,
    bool IsGuest = false,
    JobReleaseStatus? Release = null
)
{
    /// <summary>All prints of the file, newest first.</summary>
    public ImmutableArray<FilePrint> Prints { get; init; } = [];
}
