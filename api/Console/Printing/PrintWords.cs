namespace Actors.Api.StaffConsole.Printing;

/// <summary>Texts that the pages of printing share.</summary>
internal static class PrintWords
{
    public static string Sheets(this ConsoleState state, long count) =>
        state.L($"{count} sheet{(count == 1 ? "" : "s")}", $"{count} feuille{(count < 2 ? "" : "s")}");

    /// <summary>Why a terminal stands or failed; a reason that is not known stays as the terminal gave it.</summary>
    public static string ReasonWords(this ConsoleState state, string reason) => reason switch
    {
        "paper-out" => state.L("no paper", "plus de papier"),
        "paper-jam" => state.L("paper jam", "bourrage papier"),
        "toner-out" => state.L("no toner", "plus de toner"),
        "cover-open" => state.L("cover open", "capot ouvert"),
        "offline" => state.L("printer off", "imprimante éteinte"),
        "stopped" => state.L("printer stopped", "imprimante arrêtée"),
        "no-answer" => state.L("printer does not answer", "l’imprimante ne répond pas"),
        "not-taken" => state.L("refused by the printer", "refusé par l’imprimante"),
        "file-missing" => state.L("file could not be fetched", "fichier introuvable"),
        "file-unreadable" => state.L("file unreadable", "fichier illisible"),
        "pages-missing" => state.L("file lacks these pages", "pages absentes du fichier"),
        _ => reason,
    };
}
