namespace Actors.Api.Importing;

/// <summary>Thrown when a spreadsheet or CSV file cannot be read.</summary>
/// <param name="detail">What is wrong and how to fix it; null if the kind of error is enough.</param>
public sealed class SheetException(SheetError error, LocalizableText? detail = null)
    : Exception(detail?.ToString() ?? error.ToString())
{
    public SheetError Error { get; } = error;

    public LocalizableText? Detail { get; } = detail;
}
