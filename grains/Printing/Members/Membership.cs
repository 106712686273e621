namespace Actors.Printing;

/// <summary>A member's group and last day, which staff save together with the surname and numbers.</summary>
public sealed record Membership(long? Group, DateOnly? LastDay);
