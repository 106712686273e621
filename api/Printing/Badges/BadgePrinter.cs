namespace Actors.Api.Printing;

/// <summary>A reader that is paired with a terminal, at which its check-ins print badges.</summary>
/// <param name="ReaderId">The reader's public ID.</param>
/// <param name="Format">The name of the badge format.</param>
/// <param name="Status">Whether the terminal can print now.</param>
public sealed record BadgePrinter(
    Guid ReaderId,
    string TerminalId,
    string TerminalName,
    string Format,
    BadgePrinterStatus Status
);

/// <summary>Whether a terminal can print a badge now.</summary>
public enum BadgePrinterStatus
{
    Ready,
    Offline,
    OutOfPaper,

    /// <summary>The printer has stopped for another reason, such as a paper jam.</summary>
    Stopped,
}
