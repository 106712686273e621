namespace Actors.Api.Printing;

/// <summary>An adjustment to a member's quota for the current month.</summary>
/// <param name="Sheets">The number of sheets to add. A negative number deducts sheets.</param>
/// <param name="Id">An optional idempotency key. Requests with the same id are applied only once.</param>
public sealed record SheetGrant(
    [property: Range(-MemberService.MaxQuotaSheets, MemberService.MaxQuotaSheets)] int Sheets,
    Guid? Id = null
);
