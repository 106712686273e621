namespace Actors.Api.Printing;

/// <summary>One print of a file.</summary>
/// <param name="At">When the terminal began the print, or else when it was ordered.</param>
/// <param name="TerminalName">The terminal's name, or null if the terminal was removed.</param>
/// <param name="Sheets">The sheets that count: all of a print in progress, and otherwise those that came out.</param>
/// <param name="Refund">Null if the print was not refunded, and no refund was requested.</param>
/// <param name="Reason">Why the print has stopped, failed, or was cancelled or refused, or null.</param>
/// <param name="Fault">The last fault of the printer that stopped this print, or null.</param>
/// <param name="Ordered">The sheets that the whole print takes.</param>
/// <param name="Printed">The sheets that have come out, as far as the terminal can tell.</param>
/// <param name="IsOpen">Whether the print is unfinished, so that staff can cancel it.</param>
/// <param name="CanCancel">Whether the print is waiting or paused, so that the visitor can cancel it.</param>
/// <param name="Options">The options that the terminal was given, or null if they are not known.</param>
public sealed record FilePrint(
    Guid Id,
    DateTimeOffset At,
    string? TerminalName,
    int Sheets,
    RefundStatus? Refund,
    PrintState State,
    string? Reason,
    string? Fault,
    int Ordered,
    int Printed,
    bool IsOpen,
    bool CanCancel,
    PrintOptions? Options
)
{
    internal static FilePrint From(PrintRecord print, string? terminalName) =>
        new(
            print.Id,
            print.At,
            terminalName,
            print.Sheets + print.Held,
            print.Refund,
            print.State,
            print.Reason,
            print.Fault,
            print.Ordered,
            print.Sheets,
            print.IsOpen,
            print.IsWaitingOrPaused,
            print.Options
        );
}
