namespace Actors.Printing;

/// <summary>Enforces a member's daily and monthly sheet limits. The grain's key is the member ID.</summary>
/// <remarks>
/// Days and months follow <c>Public:TimeZone</c>. A print in progress reserves the sheets that have
/// not come out yet. The grain of <see cref="GuestAccount"/> applies the guests' daily limits.
/// </remarks>
[Alias("actors.printing.quota")]
public interface IPrintQuotaGrain : IGrainWithStringKey
{
    /// <summary>
    /// Adds the records of the member's prints in a job, which reserves their sheets. If they do not all fit, adds none.
    /// </summary>
    [Alias("reserve-job"), Idempotent]
    Task<QuotaOutcome> ReserveAsync(string terminal, QueuePrintJob job);

    /// <summary>Returns the number of sheets that are currently reserved, apart from released ones.</summary>
    [Alias("get-held"), Idempotent]
    Task<long> GetReservedSheetsAsync();

    /// <summary>Returns what the sender of this file may still print, or null if there is no limit.</summary>
    [Alias("get-allowance"), Idempotent, ReadOnly]
    Task<SheetAllowance?> GetAllowanceAsync(Guid file);

    /// <summary>
    /// Returns the allowance on which a release is based. It lacks the free sheets that the sender's other files rely
    /// on, so that all files that were paid for can be printed.
    /// </summary>
    [Alias("get-release-allowance"), Idempotent, ReadOnly]
    Task<SheetAllowance?> GetAllowanceForReleaseAsync(Guid file);

    /// <summary>Sets the member's monthly and daily limits. Null restores the general limit.</summary>
    [Alias("set-limit"), Idempotent]
    Task SetLimitAsync(int? monthlySheets, int? dailySheets = null);

    /// <summary>Lets a file print the sheets by which it exceeds the limit.</summary>
    /// <param name="sheets">The sheets that one print of the file takes.</param>
    /// <param name="total">The sheets released for the file so far, plus the excess that staff saw.</param>
    /// <returns>False if the excess has changed. True without a change if the file already has this total.</returns>
    [Alias("release-job"), Idempotent]
    Task<bool> ReleaseJobAsync(Guid file, int sheets, int total, DateTimeOffset fileExpiresAt);

    /// <summary>Takes back the released sheets that a file has not printed.</summary>
    /// <returns>False if a job with the file is in progress.</returns>
    [Alias("withdraw-job-release"), Idempotent]
    Task<bool> WithdrawJobReleaseAsync(Guid file);

    /// <summary>
    /// Adds sheets for today and this month. A negative number deducts sheets. Idempotent by <paramref name="id"/>.
    /// </summary>
    /// <returns>False if a deduction exceeds the remaining sheets.</returns>
    [Alias("grant"), Idempotent]
    Task<bool> GrantSheetsAsync(Guid id, int sheets);

    /// <summary>Deletes the member's limits and grants.</summary>
    [Alias("erase"), Idempotent]
    Task EraseAsync();
}
