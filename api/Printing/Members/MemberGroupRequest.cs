namespace Actors.Api.Printing;

/// <summary>A group's name and limits. Names that differ only in case, accents or spaces are the same.</summary>
/// <param name="MonthlySheets">The sheets a month for each member. If null, the general limit applies.</param>
/// <param name="DailySheets">The sheets a day for each member. If null, the general limit applies.</param>
public sealed record MemberGroupRequest(
    [property: Required, StringLength(GroupName.MaxLength)] string Name,
    [property: Range(0, MemberService.MaxQuotaSheets)] int? MonthlySheets = null,
    [property: Range(0, MemberService.MaxQuotaSheets)] int? DailySheets = null
);
