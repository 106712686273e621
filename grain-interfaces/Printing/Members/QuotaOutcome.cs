namespace Actors.Printing;

/// <summary>The result of reserving sheets.</summary>
/// <param name="IsReserved">Whether the prints fit within the quota and were reserved.</param>
/// <param name="Left">
/// The sheets remaining after the call, or <see cref="long.MaxValue"/> if the member has no limit. In a refusal, they
/// include the released sheets that these prints could use.
/// </param>
/// <param name="Limit">The member's limit that leaves the fewest sheets, or null if there is none.</param>
/// <param name="IsGuest">Whether the daily limits for guests applied.</param>
/// <param name="IsDaily">Whether the limit is per day. Otherwise it is per month.</param>
/// <param name="Refusal">Why the sender may print nothing at all, or null.</param>
/// <param name="LastDay">The last day of a membership that has ended. Otherwise null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.quota-outcome")]
public sealed record QuotaOutcome(
    bool IsReserved,
    long Left,
    int? Limit = null,
    bool IsGuest = false,
    bool IsDaily = false,
    PrintRefusal? Refusal = null,
    DateOnly? LastDay = null
);
