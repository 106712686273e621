namespace Actors.Printing;

/// <summary>A member's quota and usage in one month, in sheets.</summary>
/// <param name="OwnLimit">The member's individual limit, or null if the general limit applies.</param>
/// <param name="Granted">The sheets that staff added or refunded, minus the sheets that they deducted.</param>
/// <param name="GeneralLimit">The limit that staff set, or null if <c>Print:MonthlySheets</c> applies.</param>
public sealed record MemberMonthlyUsage(long Member, int? OwnLimit, long Granted, long Printed, int? GeneralLimit)
{
    public int? GetLimit(PrintingOptions options) => OwnLimit ?? GeneralLimit ?? options.MonthlySheets;

    /// <summary>
    /// Returns the remaining sheets, or null if there is no limit. Negative if usage exceeds the limit.
    /// </summary>
    public long? GetRemainingSheets(PrintingOptions options, long reservedSheets) =>
        GetLimit(options) + Granted - Printed - reservedSheets;
}
