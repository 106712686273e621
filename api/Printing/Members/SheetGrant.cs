namespace Actors.Api.Printing;

/// <summary>An adjustment to a member's quota for the current month.</summary>
/// <param name="Sheets">The number of sheets to add. A negative number deducts sheets.</param>
/// <param name="RequestId">A random UUID. Repeating a request with the same one changes nothing more.</param>
public sealed record SheetGrant(
    [property: Range(-MemberService.MaxQuotaSheets, MemberService.MaxQuotaSheets)] int Sheets,
    Guid? RequestId = null
);
