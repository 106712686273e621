namespace Actors.Printing;

/// <summary>What decides how much a member may print, and for how long. Null means that a value is not set.</summary>
/// <param name="Monthly">The member's own monthly limit.</param>
/// <param name="Daily">The member's own daily limit.</param>
/// <param name="Group">The ID of the member's group.</param>
/// <param name="LastDay">The last day on which the member may print, in the organisation's time zone.</param>
public sealed record MemberTerms(int? Monthly, int? Daily, long? Group, DateOnly? LastDay)
{
    public const int MaxSheets = 1_000_000;

    public static MemberTerms None { get; } = new(Monthly: null, Daily: null, Group: null, LastDay: null);
}
