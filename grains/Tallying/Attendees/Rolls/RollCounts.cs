namespace Actors.Tallying.Attendees;

/// <summary>How many attendees are on the roll of a zone.</summary>
/// <param name="Types">The counts of the largest ticket types, largest first.</param>
public sealed record RollCounts(
    long Present,
    long Missing,
    IReadOnlyList<RollTypeCount> Types,
    long NotCheckedOut = 0,
    long Away = 0
)
{
    public long Total => Present + NotCheckedOut + Missing + Away;
}

/// <summary>The part of a roll that has one ticket type.</summary>
/// <param name="Type">The ID of the ticket type, or null for the tickets that have none.</param>
public sealed record RollTypeCount(string? Type, long Present, long Missing, long NotCheckedOut = 0, long Away = 0);

/// <summary>How many attendees of the group last checked in at one zone.</summary>
public sealed record GroupPart(string Zone, long Count);
