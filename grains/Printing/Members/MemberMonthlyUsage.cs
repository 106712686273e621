namespace Actors.Printing;

/// <summary>A member's quota and usage in one month, in sheets.</summary>
/// <param name="OwnLimit">The member's individual limit, or null if <c>Print:MonthlySheets</c> applies.</param>
/// <param name="Granted">The sheets that staff added or refunded, minus the sheets that they deducted.</param>
public sealed record MemberMonthlyUsage(long Member, int? OwnLimit, long Granted, long Printed)
{
    public int? GetLimit(PrintingOptions options) => OwnLimit ?? options.MonthlySheets;

    /// <summary>
    /// Returns the remaining sheets, or null if there is no limit. Negative if usage exceeds the limit.
    /// </summary>
    public long? GetRemainingSheets(PrintingOptions options, long reservedSheets) =>
        GetLimit(options) + Granted - Printed - reservedSheets;
}
