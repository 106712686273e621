namespace Actors.Api.Printing;

/// <summary>A member's individual sheet limit, or the general limit for members without one.</summary>
/// <param name="MonthlySheets">
/// The number of sheets per month. If null, a member has the group's limit or the general one, and the general one is
/// Print:MonthlySheets.
/// </param>
public sealed record MemberLimit([property: Range(0, MemberService.MaxQuotaSheets)] int? MonthlySheets)
{
    /// <summary>
    /// The number of sheets per day in Public:TimeZone. Both limits apply. If null, a member has the group's or the
    /// general daily limit. A request that omits it keeps the stored value.
    /// </summary>
    [Range(0, MemberService.MaxQuotaSheets)]
    public int? DailySheets
    {
        get;
        set
        {
            field = value;
            HasDailySheets = true;
        }
    }

    /// <summary>False if the request omits the daily limit.</summary>
    internal bool HasDailySheets { get; private set; }

    /// <summary>Returns the limits as the audit log stores them, or null if neither is set.</summary>
    internal AuditDetails? DescribeForAudit() =>
        (DailySheets, MonthlySheets) switch
        {
            (null, null) => null,
            (null, _) => $"{MonthlySheets} " + PrintAuditWords.SheetsAMonth,
            (_, null) => $"{DailySheets} " + PrintAuditWords.SheetsADay,
            _ => $"{DailySheets} " + PrintAuditWords.SheetsADay + $", {MonthlySheets} " + PrintAuditWords.SheetsAMonth,
        };
}
