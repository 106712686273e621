namespace Actors.Api.Printing;

/// <summary>The print totals for one day, member or terminal.</summary>
/// <param name="Key">
/// The day, the member id (0 for guests) or the terminal id. Empty for files without an owner.
/// </param>
/// <param name="Label">The text to display: the day, the member's name or the terminal's name.</param>
/// <param name="Released">The part of the sheets that staff released beyond a limit, without refunded prints.</param>
/// <param name="Refunded">The part of the sheets that staff refunded, whenever they did.</param>
public sealed record PrintStatisticsRow(
    string Key,
    string Label,
    long Prints,
    long Sheets,
    long Released,
    long Refunded
)
{
    /// <summary>Returns the name of the row's member or terminal, or says why it has none.</summary>
    internal string GetName(PrintSumBy by, Language language) =>
        (by, this) switch
        {
            (_, { Key: "" }) => language.L("No member"),
            (PrintSumBy.Member, _) when Key == $"{GuestAccount.Id}" => language.P("printing", "Guests"),
            (PrintSumBy.Member, { Label: "" }) => language.L("Removed member"),
            (_, { Label: "" }) => language.L("Removed print terminal"),
            (PrintSumBy.Member, _) => Label.TrimEnd(' ', '…'),
            _ => Label,
        };
}
