using Actors.Api.Printing;

namespace Actors.Api.StaffConsole.Printing;

/// <summary>The texts that the printing pages share.</summary>
internal static class PrintingPageTexts
{
    /// <summary>Translates the reason why a terminal stopped or failed. Unknown reasons are returned as is.</summary>
    public static string DescribeReason(this ConsoleState state, string reason) =>
        PrinterFaultTexts.Find(reason) is { } text ? state.PageLanguage.Translate(text) : reason;
}
