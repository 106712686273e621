namespace Actors.Printing;

/// <summary>A group of members, with the limits of those who have none of their own.</summary>
/// <param name="MonthlySheets">The sheets a month for each member, or null if the general limit applies.</param>
/// <param name="DailySheets">The sheets a day for each member, or null if the general limit applies.</param>
/// <param name="MemberCount">The number of members in the group.</param>
public sealed record MemberGroup(long Id, string Name, int? MonthlySheets, int? DailySheets, long MemberCount);
