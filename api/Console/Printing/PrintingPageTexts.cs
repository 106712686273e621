namespace Actors.Api.StaffConsole.Printing;

/// <summary>The texts that the printing pages share.</summary>
internal static class PrintingPageTexts
{
    /// <summary>Translates the reason why a terminal stopped or failed. Unknown reasons are returned as is.</summary>
    public static string DescribeReason(this ConsoleState state, string reason) =>
        reason switch
        {
            "paper-out" => state.L("no paper"),
            "paper-jam" => state.L("paper jam"),
            "toner-out" => state.L("no toner"),
            "cover-open" => state.L("cover open"),
            "offline" => state.L("printer off"),
            "stopped" => state.L("printer stopped"),
            "no-answer" => state.L("printer does not answer"),
            "not-taken" => state.L("refused by the printer"),
            "file-missing" => state.L("file could not be fetched"),
            "file-unreadable" => state.L("file unreadable"),
            "pages-missing" => state.L("file lacks these pages"),
            _ => reason,
        };
}
