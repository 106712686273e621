namespace Actors.Printing;

/// <summary>How many sheets the sender of a file may print.</summary>
/// <param name="Limit">The member's limit that leaves the fewest sheets, or the daily limit per guest.</param>
/// <param name="Left">The sheets that are neither printed nor reserved for a waiting job.</param>
/// <param name="IsDaily">Whether the limit is per day. Otherwise it is per month.</param>
/// <param name="Released">The further sheets that staff released for this file, and that are still available.</param>
/// <param name="Refusal">Why the sender may print nothing at all, or null. The numbers are then 0.</param>
/// <param name="LastDay">The last day of a membership that has ended. Otherwise null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.sheet-allowance")]
public sealed record SheetAllowance(
    int Limit,
    long Left,
    bool IsDaily = false,
    int Released = 0,
    PrintRefusal? Refusal = null,
    DateOnly? LastDay = null
)
{
    public static SheetAllowance Refuse(PrintRefusal refusal, DateOnly? lastDay = null) =>
        new(Limit: 0, Left: 0, Refusal: refusal, LastDay: lastDay);

    /// <summary>Returns how many sheets of a print neither the limit nor a release covers.</summary>
    public int CountExcess(int sheets) => (int)Math.Max(0, sheets - Left - Released);
}
