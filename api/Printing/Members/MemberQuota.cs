namespace Actors.Api.Printing;

/// <summary>A member, with their sheet quota and usage for the current calendar month (in Public:TimeZone).</summary>
/// <param name="MonthlySheets">
/// The member's individual monthly limit, or else the default limit. Null if unlimited.
/// </param>
/// <param name="Granted">The sheets granted or refunded, minus the sheets deducted.</param>
/// <param name="Held">The sheets reserved for unfinished jobs.</param>
/// <param name="Left">
/// The remaining sheets, or null if there is no limit. Negative if the limit was lowered below the usage.
/// </param>
public sealed record MemberQuota(
    long Id,
    string Surname,
    string? UnionNumber,
    string? StudentNumber,
    int? MonthlySheets,
    bool HasOwnLimit,
    long Granted,
    long Printed,
    long Held,
    long? Left
);
