namespace Actors.Printing;

/// <summary>Enforces a member's monthly sheet quota. The grain's key is the member ID.</summary>
/// <remarks>
/// Months are calendar months in <c>Public:TimeZone</c>. The sheets of a queued print stay reserved until the print is
/// recorded as printed or is cancelled. The grain of <see cref="GuestAccount"/> applies the guests' daily limits.
/// </remarks>
[Alias("actors.printing.quota")]
public interface IPrintQuotaGrain : IGrainWithStringKey
{
    /// <summary>
    /// Reserves sheets in the quota for each print. If they do not all fit, reserves nothing. A print that already has
    /// a reservation is skipped.
    /// </summary>
    [Alias("reserve"), Idempotent]
    Task<QuotaOutcome> ReserveAsync(ImmutableArray<SheetReservation> prints);

    /// <summary>Removes the quota reservations of prints that have finished or were cancelled.</summary>
    [Alias("release"), Idempotent]
    Task ReleaseAsync(ImmutableArray<Guid> prints);

    /// <summary>Returns the number of sheets that are currently reserved.</summary>
    [Alias("get-held"), Idempotent]
    Task<long> GetReservedSheetsAsync();

    /// <summary>Returns what the sender of this file may still print, or null if there is no limit.</summary>
    [Alias("get-allowance"), Idempotent, ReadOnly]
    Task<SheetAllowance?> GetAllowanceAsync(Guid file);

    /// <summary>Sets the member's monthly limit. Null restores the general limit.</summary>
    [Alias("set-limit"), Idempotent]
    Task SetLimitAsync(int? sheets);

    /// <summary>
    /// Adds sheets to this month's quota. A negative number deducts sheets. Idempotent by <paramref name="id"/>.
    /// </summary>
    /// <returns>False if a deduction exceeds the remaining sheets.</returns>
    [Alias("grant"), Idempotent]
    Task<bool> GrantSheetsAsync(Guid id, int sheets);

    /// <summary>Deletes the member's limit, grants and reservations.</summary>
    [Alias("erase"), Idempotent]
    Task EraseAsync();
}
