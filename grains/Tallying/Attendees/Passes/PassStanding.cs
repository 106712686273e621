namespace Actors.Tallying.Attendees;

/// <summary>What is left of a pass.</summary>
/// <param name="LastDay">The last day on which it admits, in the event's time zone, or null if it has no end.</param>
/// <param name="EntriesLeft">The balance in the main zone, or null if it has no fixed number of entries.</param>
public sealed record PassStanding(DateOnly? LastDay, int? EntriesLeft);
