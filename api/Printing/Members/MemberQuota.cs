namespace Actors.Api.Printing;

/// <summary>A member, with their sheet quota and usage for the current calendar month (in Public:TimeZone).</summary>
/// <param name="MonthlySheets">
/// The member's individual monthly limit, or else the group's, or else the general one. Null if unlimited.
/// </param>
/// <param name="Granted">The sheets granted or refunded, minus the sheets deducted.</param>
/// <param name="Held">The sheets reserved for unfinished jobs.</param>
/// <param name="Left">
/// The sheets that both limits leave, or null if there is no limit. Negative if a limit was lowered below the usage.
/// </param>
/// <param name="DailySheets">The daily limit, chosen in the same way. Null if unlimited.</param>
/// <param name="Released">The printed sheets that staff released beyond the limits, without refunded prints.</param>
/// <param name="MonthlySource">Whose monthly limit applies.</param>
/// <param name="DailySource">Whose daily limit applies.</param>
/// <param name="LastDay">The last day on which the member may print, or null.</param>
/// <param name="HasEnded">Whether the last day has passed. No sheets are then left.</param>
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
    long? Left,
    int? DailySheets,
    bool HasOwnDailyLimit,
    long Released,
    LimitSource MonthlySource,
    LimitSource DailySource,
    long? GroupId,
    string? GroupName,
    DateOnly? LastDay,
    bool HasEnded
);
