namespace Actors.Api.Printing;

/// <summary>A member's individual sheet limit.</summary>
/// <param name="MonthlySheets">The number of sheets per month, or null to use the Print:MonthlySheets setting.</param>
public sealed record MemberLimit([property: Range(0, MemberService.MaxQuotaSheets)] int? MonthlySheets);
