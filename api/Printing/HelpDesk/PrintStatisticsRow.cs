namespace Actors.Api.Printing;

/// <summary>The print totals for one day, member, terminal or group.</summary>
/// <param name="Key">
/// The day, the member id (0 for guests), the terminal id, or the group id (0 for members without a group, and -1 for
/// guests). Empty for files without an owner.
/// </param>
/// <param name="Label">The text to display: the day, or the name of the member, terminal or group.</param>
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
    /// <summary>Whether the row is that of a removed group or terminal. Its label is then the last name that it had.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>Returns the name of the row's member, terminal or group, or says why it has none.</summary>
    internal string GetName(PrintSumBy by, Language language) =>
        (by, this) switch
        {
            (_, { Key: "" }) => language.L("No member"),
            (PrintSumBy.Group, _) when Key == $"{PrintGroups.None}" => language.L("Members without a group"),
            (PrintSumBy.Group, { Label: "" }) => language.P("printing", "Guests"),
            (PrintSumBy.Group, { IsRemoved: true }) => language.L("{group} (removed)", Label),
            (PrintSumBy.Member, _) when Key == $"{GuestAccount.Id}" => language.P("printing", "Guests"),
            (PrintSumBy.Member, { Label: "" }) => language.L("Removed member"),
            (_, { Label: "" }) => language.L("Removed print terminal"),
            (PrintSumBy.Terminal, { IsRemoved: true }) => language.L("{terminal} (removed)", Label),
            (PrintSumBy.Member, _) => Label.TrimEnd(' ', '…'),
            _ => Label,
        };
}
