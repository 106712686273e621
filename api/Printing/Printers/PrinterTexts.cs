namespace Actors.Api.Printing;

/// <summary>The texts about printer jobs, for notifications, emails and IPP status messages.</summary>
internal static class PrinterTexts
{
    /// <summary>Returns the language that the printer was installed with, which its IPP responses keep.</summary>
    public static Language GetLanguage(PersonalPrinter printer) => Languages.Choose([printer.Language]);

    /// <param name="shortfall">The member's allowance if it does not cover the file, and otherwise null.</param>
    public static string GetNotificationTitle(PrinterJob job, SheetAllowance? shortfall, Language language) =>
        job.State is PrinterJobState.Completed && shortfall is null
            ? language.P("notification title", "Ready to print")
            : language.P("notification title", "Unable to print");

    /// <param name="shortfall">The member's allowance if it does not cover the file, and otherwise null.</param>
    public static string DescribeOutcome(
        PrinterJob job,
        SheetAllowance? shortfall,
        Language language,
        PrintingOptions options
    )
    {
        if (job.Pin is not { } pin)
        {
            return language.L("{file}: {reason}", job.Name, ExplainProblem(job.Problem, language, options));
        }

        if (shortfall is { Refusal: { } refusal })
        {
            return language.L("{file}: {reason}", job.Name, PrintProblems.Get(refusal).Title);
        }

        if (shortfall is { Limit: 0, Left: <= 0 })
        {
            var block = language.L("Printing is blocked for your account. Ask a member of staff.");
            return language.L("{file}: {reason}", job.Name, block);
        }

        var outcome = language.L("PIN {pin}: {file}", pin, job.Name);
        if (shortfall is null)
        {
            return outcome;
        }

        var warning = language.L(
            "You do not have enough sheets left for this file. Choose fewer pages on the print page, or ask a member "
                + "of staff."
        );
        return $"{warning}\n{outcome}";
    }

    /// <summary>Explains why a document was rejected.</summary>
    /// <param name="problem">The error code, or null if the document was not fully received.</param>
    public static string ExplainProblem(string? problem, Language language, PrintingOptions options) =>
        problem switch
        {
            _ when problem == PrintProblems.FormatUnknown.Code => language.L(
                "This kind of file cannot be printed. Send it as a PDF."
            ),
            _ when problem == PrintProblems.PasswordProtected.Code => language.L(
                "The file is password-protected. Save a copy without a password and try again."
            ),
            _ when problem == PrintProblems.FileTooLarge.Code => language.L(
                "The file is larger than {size} MB. Split it into smaller files.",
                options.MaxSize >> 20
            ),
            _ when problem == PrintProblems.TooManySheets.Code => language.N(
                "A job is limited to {count} sheet. Print fewer pages or copies.",
                "A job is limited to {count} sheets. Print fewer pages or copies.",
                options.MaxPageCount
            ),
            _ when problem == PrintProblems.NoSuchPage.Code => language.L(
                "The selected pages are not in this file. Check the page range."
            ),
            _ when problem == PrintProblems.StorageQuotaExceeded.Code => language.L(
                "You have too many stored files. Delete some on the print page."
            ),
            _ when problem == PrintProblems.TooManyFilesInJob.Code => language.L(
                "This print job has too many files. Send this file and the following ones again."
            ),
            _ when problem == PrintProblems.DynamicForm.Code => language.Translate(PrintProblems.DynamicForm.Title),
            _ when problem == PrintProblems.Portfolio.Code => language.Translate(PrintProblems.Portfolio.Title),
            _ when problem == PrintProblems.RightsManaged.Code => language.Translate(PrintProblems.RightsManaged.Title),
            _ when problem == PrintProblems.PhotoTooLarge.Code => language.Translate(PrintProblems.PhotoTooLarge.Title),
            _ when problem == PrintProblems.PhotoFormat.Code => language.Translate(PrintProblems.PhotoFormat.Title),
            _ when problem == PrintProblems.MembershipEnded.Code => language.Translate(
                PrintProblems.MembershipEnded.Title
            ),
            null => language.L("The file was not received. Send it again."),
            _ => language.L("The file cannot be opened. It is damaged or too complex."),
        };
}
