namespace Actors.Api.Printing;

/// <summary>A member's individual sheet limit, or the general limit for members without one.</summary>
/// <param name="MonthlySheets">
/// The number of sheets per month. If null, a member has the general limit, and that is Print:MonthlySheets.
/// </param>
public sealed record MemberLimit([property: Range(0, MemberService.MaxQuotaSheets)] int? MonthlySheets);
