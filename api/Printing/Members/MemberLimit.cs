namespace Actors.Api.Printing;

/// <summary>A member's individual sheet limit, or the general limit for members without one.</summary>
/// <param name="MonthlySheets">
/// The number of sheets per month. If null, a member has the general limit, and that is Print:MonthlySheets.
/// </param>
/// <param name="DailySheets">
/// The number of sheets per day in Public:TimeZone. Both limits apply. If null, a member has the general daily limit.
/// </param>
public sealed record MemberLimit(
    [property: Range(0, MemberService.MaxQuotaSheets)] int? MonthlySheets,
    [property: Range(0, MemberService.MaxQuotaSheets)] int? DailySheets = null
)
{
    /// <summary>Returns the limits as the audit log stores them, or null if neither is set.</summary>
    internal string? DescribeForAudit() =>
        (DailySheets, MonthlySheets) switch
        {
            (null, null) => null,
            (null, _) => $"{MonthlySheets} sheets a month",
            (_, null) => $"{DailySheets} sheets a day",
            _ => $"{DailySheets} sheets a day, {MonthlySheets} sheets a month",
        };
}
