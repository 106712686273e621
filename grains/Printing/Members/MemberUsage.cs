namespace Actors.Printing;

/// <summary>A member's limits and usage in the current month and day, in sheets.</summary>
/// <param name="OwnLimit">The member's individual monthly limit, or null.</param>
/// <param name="Granted">The sheets that staff added or refunded this month, minus those that they deducted.</param>
/// <param name="GeneralLimit">The limit that staff set, or null if <c>Print:MonthlySheets</c> applies.</param>
/// <param name="Released">The part of <paramref name="Printed"/> that staff released, without refunded prints.</param>
/// <param name="UsedThisMonth">The sheets that count towards this month's limit, after its grants.</param>
/// <param name="UsedToday">The sheets that count towards today's limit, after today's grants.</param>
/// <param name="HasEnded">Whether <paramref name="LastDay"/> has passed.</param>
public sealed record MemberUsage(
    long Member,
    int? OwnLimit,
    long Granted,
    long Printed,
    int? GeneralLimit,
    long Released,
    long UsedThisMonth,
    long UsedToday,
    int? OwnDailyLimit,
    int? GeneralDailyLimit,
    long? GroupId = null,
    string? GroupName = null,
    int? GroupLimit = null,
    int? GroupDailyLimit = null,
    DateOnly? LastDay = null,
    bool HasEnded = false
)
{
    public int? GetMonthlyLimit(PrintingOptions options) =>
        OwnLimit ?? GroupLimit ?? GeneralLimit ?? options.MonthlySheets;

    public int? GetDailyLimit() => OwnDailyLimit ?? GroupDailyLimit ?? GeneralDailyLimit;

    public LimitSource GetMonthlySource() => GetSource(OwnLimit, GroupLimit);

    public LimitSource GetDailySource() => GetSource(OwnDailyLimit, GroupDailyLimit);

    /// <summary>
    /// Returns the limit that leaves the fewest sheets, or null if there is no limit. The sheets left are negative if
    /// usage exceeds a limit.
    /// </summary>
    public SheetAllowance? GetAllowance(PrintingOptions options, long reservedSheets)
    {
        if (HasEnded)
        {
            return SheetAllowance.Refuse(PrintRefusal.MembershipEnded, LastDay);
        }

        // The month comes first and wins a tie, because the next day would then bring no new sheets.
        var allowances = new List<SheetAllowance>();
        if (GetMonthlyLimit(options) is { } monthly)
        {
            allowances.Add(new(monthly, monthly - UsedThisMonth - reservedSheets));
        }

        if (GetDailyLimit() is { } daily)
        {
            allowances.Add(new(daily, daily - UsedToday - reservedSheets, IsDaily: true));
        }

        // A limit of 0 is named even if the other one leaves less, because no later day or month lifts it.
        var tightest = allowances.MinBy(allowance => allowance.Left);
        var block = allowances.Find(allowance => allowance is { Limit: 0, Left: <= 0 });
        return block is null ? tightest : block with { Left = tightest!.Left };
    }

    private static LimitSource GetSource(int? own, int? group) =>
        (own, group) switch
        {
            (not null, _) => LimitSource.Own,
            (_, not null) => LimitSource.Group,
            _ => LimitSource.General,
        };
}
