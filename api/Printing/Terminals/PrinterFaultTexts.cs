namespace Actors.Api.Printing;

/// <summary>The names that staff see for why a job has stopped, failed or been cancelled.</summary>
internal static class PrinterFaultTexts
{
    /// <summary>What a kiosk's page reports if its launcher must be replaced.</summary>
    public const string OldLauncher = "launcher-too-old";

    /// <summary>Returns the name of a reason, or null if the reason is unknown.</summary>
    public static LocalizableText? Find(string reason) =>
        reason switch
        {
            "paper-out" => Translatable("no paper"),
            "paper-jam" => Translatable("paper jam"),
            "toner-out" => Translatable("no toner"),
            "cover-open" => Translatable("cover open"),
            "output-full" => Translatable("output tray full"),
            "offline" => Translatable("printer off"),
            "stopped" => Translatable("printer stopped"),
            "printer-error" => Translatable("printer error"),
            "no-answer" => Translatable("printer does not answer"),
            "not-taken" => Translatable("refused by the printer"),
            "aborted" => Translatable("aborted by the printer"),
            "cancelled" => Translatable("cancelled at the printer"),
            "file-missing" => Translatable("file could not be fetched"),
            "file-unreadable" => Translatable("file unreadable"),
            "pages-missing" => Translatable("file lacks these pages"),
            OldLauncher => Translatable("launcher (actors-kiosk) too old, takes no jobs"),
            CancelReasons.TerminalOffline => Translatable("terminal was offline"),
            CancelReasons.TimedOut => Translatable("did not begin in time"),
            CancelReasons.Replaced => Translatable("sent again"),
            CancelReasons.Deleted => Translatable("file deleted"),
            CancelReasons.NotDownloaded => Translatable("not downloaded by the terminal"),
            CancelReasons.OverLimit => Translatable("over the limit"),
            CancelReasons.TooManySheets => Translatable("too many sheets single-sided"),
            CancelReasons.GuestPrintingOff => Translatable("guest printing off"),
            CancelReasons.MembershipEnded => Translatable("membership ended"),
            _ => null,
        };
}
