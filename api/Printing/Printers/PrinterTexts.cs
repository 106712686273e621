namespace Actors.Api.Printing;

/// <summary>The localized texts about printer jobs, for notifications, emails and the member's page.</summary>
internal static class PrinterTexts
{
    public static string GetTitle(PrinterJob job, string language) =>
        job.State is PrinterJobState.Completed
            ? Localize(language, "Ready to print", "Prêt à imprimer", "Готово к печати")
            : Localize(language, "Cannot be printed", "Impression impossible", "Печать невозможна");

    public static string DescribeOutcome(PrinterJob job, string language, PrintingOptions options) =>
        job.Pin is { } pin
            ? Localize(language, $"PIN {pin}: {job.Name}", $"PIN {pin} : {job.Name}", $"ПИН-код {pin}: {job.Name}")
            : $"{job.Name}{(language is "fr" ? " :" : ":")} {ExplainProblem(job.Problem, language, options)}";

    /// <summary>Returns a localized explanation of why a document was rejected.</summary>
    /// <param name="problem">The error code, or null if the document was not fully received.</param>
    public static string ExplainProblem(string? problem, string language, PrintingOptions options) =>
        problem switch
        {
            _ when problem == PrintProblems.FormatUnknown.Code => Localize(
                language,
                "This kind of file cannot be printed. Send it as a PDF.",
                "Ce type de fichier ne s’imprime pas. Envoyez-le en PDF.",
                "Такие файлы не печатаются. Отправьте его в формате PDF."
            ),
            _ when problem == PrintProblems.TooLarge.Code => Localize(
                language,
                $"It is larger than {options.MaxSize >> 20} MB. Send it in parts.",
                $"Il dépasse {options.MaxSize >> 20} Mo. Envoyez-le en plusieurs parties.",
                $"Файл больше {options.MaxSize >> 20} МБ. Отправьте его по частям."
            ),
            _ when problem == PrintProblems.TooManySheets.Code => Localize(
                language,
                $"That is more than {options.MaxPageCount} sheets. Print fewer pages or copies.",
                $"Cela fait plus de {options.MaxPageCount} feuilles. Imprimez moins de pages ou de copies.",
                $"Это больше {options.MaxPageCount} листов. Выберите меньше страниц или копий."
            ),
            _ when problem == PrintProblems.NoSuchPage.Code => Localize(
                language,
                "It does not have the pages that were chosen.",
                "Il n’a pas les pages choisies.",
                "В нём нет выбранных страниц."
            ),
            _ when problem == PrintProblems.StorageQuotaExceeded.Code => Localize(
                language,
                "You have too many files here. Delete some.",
                "Vous avez trop de fichiers ici. Supprimez-en.",
                "У вас здесь слишком много файлов. Удалите ненужные."
            ),
            null => Localize(
                language,
                "It was not received. Send it again.",
                "Il n’a pas été reçu. Renvoyez-le.",
                "Файл не получен. Отправьте его ещё раз."
            ),
            _ => Localize(
                language,
                "It cannot be opened: it is damaged or has a password.",
                "Il ne s’ouvre pas : il est abîmé ou protégé par un mot de passe.",
                "Файл не открывается: он повреждён или защищён паролем."
            ),
        };

    public static string Localize(string language, string english, string french, string russian) =>
        language switch
        {
            "fr" => french,
            "ru" => russian,
            _ => english,
        };
}
