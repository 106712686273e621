namespace Actors.Api.Printing;

/// <summary>The errors of badge printing.</summary>
internal static class BadgeProblems
{
    public static readonly Problem PrintingOff = new(
        "printing_off",
        409,
        Translatable("To print badges at check-in, the Printing module must be switched on.")
    );
    public static readonly Problem NotPaired = new(
        "badge_printer_none",
        409,
        Translatable("No badge printer is set up. Pair a scanner with a print terminal first.")
    );
    public static readonly Problem NotCheckedIn = new(
        "not_checked_in",
        409,
        Translatable("This attendee is not checked in.")
    );
    public static readonly Problem TerminalOffline = new(
        "terminal_offline",
        409,
        Translatable("The print terminal is offline. Check its power and network, then try again.")
    );
    public static readonly Problem OutOfPaper = new(
        "printer_out_of_paper",
        409,
        Translatable("The badge printer is out of paper. Waiting badges print when you refill it.")
    );
    public static readonly Problem PrinterStopped = new(
        "printer_stopped",
        409,
        Translatable("The badge printer has stopped. Waiting badges print when it works again.")
    );

    /// <summary>Returns why a terminal cannot print now, or null if it can.</summary>
    public static Problem? FromStatus(BadgePrinterStatus status) =>
        status switch
        {
            BadgePrinterStatus.Offline => TerminalOffline,
            BadgePrinterStatus.OutOfPaper => OutOfPaper,
            BadgePrinterStatus.Stopped => PrinterStopped,
            _ => null,
        };
}
