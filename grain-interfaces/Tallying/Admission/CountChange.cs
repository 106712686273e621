namespace Actors.Tallying;

/// <summary>What one log row adds to a zone's counts. The counts are the sum of these changes, in any order.</summary>
/// <param name="Inside">The changes to the number of attendees inside.</param>
/// <param name="PassageTime">For an undo, the time of the entry or exit that it cancels. Otherwise null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.count-change")]
public sealed record CountChange(
    string Zone,
    int Entries,
    int Exits,
    ImmutableArray<InsideCount> Inside,
    DateTimeOffset? PassageTime = null
);
