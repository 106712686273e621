namespace Actors.Api.Printing;

/// <summary>How the next print of a file compares with its sender's limit.</summary>
/// <param name="Sheets">The sheets that the print takes.</param>
/// <param name="Excess">Those that neither the limit nor a release covers.</param>
/// <param name="Released">All sheets that were released for the file, including the printed ones.</param>
/// <param name="Unused">The released sheets that are neither printed nor reserved for a job.</param>
/// <param name="Refusal">Why the sender may print nothing at all, or null. The excess is then 0.</param>
public sealed record JobReleaseStatus(int Sheets, int Excess, int Released, int Unused, PrintRefusal? Refusal = null)
{
    internal static LocalizableText Explain(PrintRefusal refusal) =>
        refusal is PrintRefusal.GuestPrintingOff
            ? Translatable("Guest printing is off, so this file cannot be printed.")
            : Translatable("This member’s last day has passed, so this file cannot be printed.");
}
