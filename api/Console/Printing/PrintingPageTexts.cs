namespace Actors.Api.StaffConsole.Printing;

/// <summary>The texts that the printing pages share.</summary>
internal static class PrintingPageTexts
{
    public static string FormatSheetCount(this ConsoleState state, long count) =>
        state.L(
            $"{count} sheet{(count == 1 ? "" : "s")}",
            $"{count} feuille{(count < 2 ? "" : "s")}",
            $"{count} "
                + (count % 100, count % 10) switch
                {
                    (11 or 12 or 13 or 14, _) => "листов",
                    (_, 1) => "лист",
                    (_, 2 or 3 or 4) => "листа",
                    _ => "листов",
                }
        );

    /// <summary>Translates the reason why a terminal stopped or failed. Unknown reasons are returned as is.</summary>
    public static string DescribeReason(this ConsoleState state, string reason) =>
        reason switch
        {
            "paper-out" => state.L("no paper", "plus de papier", "нет бумаги"),
            "paper-jam" => state.L("paper jam", "bourrage papier", "замятие бумаги"),
            "toner-out" => state.L("no toner", "plus de toner", "нет тонера"),
            "cover-open" => state.L("cover open", "capot ouvert", "открыта крышка"),
            "offline" => state.L("printer off", "imprimante éteinte", "принтер выключен"),
            "stopped" => state.L("printer stopped", "imprimante arrêtée", "принтер остановлен"),
            "no-answer" => state.L("printer does not answer", "l’imprimante ne répond pas", "принтер не отвечает"),
            "not-taken" => state.L("refused by the printer", "refusé par l’imprimante", "отклонено принтером"),
            "file-missing" => state.L("file could not be fetched", "fichier introuvable", "не удалось получить файл"),
            "file-unreadable" => state.L("file unreadable", "fichier illisible", "файл не читается"),
            "pages-missing" => state.L(
                "file lacks these pages",
                "pages absentes du fichier",
                "в файле нет этих страниц"
            ),
            _ => reason,
        };
}
