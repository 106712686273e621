namespace Actors.Printing;

/// <summary>A terminal's row in the <see cref="TerminalPrinterList"/>.</summary>
/// <param name="TwoSided">Whether two-sided jobs are sent to the terminal as such.</param>
/// <param name="Colour">Whether users can choose between colour and black and white.</param>
/// <param name="Annotations">
/// Whether form fields and comments are printed as the preview shows them. That is so at our own terminal page, which
/// unlike print-api's terminal reports its printer's abilities.
/// </param>
internal sealed record ListedPrinter(bool TwoSided, bool Colour, bool Annotations, string? Problem);
