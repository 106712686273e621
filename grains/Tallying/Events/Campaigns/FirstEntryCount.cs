namespace Actors.Tallying.Events;

/// <summary>The number of attendees who checked in for the first time during a 15-minute interval.</summary>
public sealed record FirstEntryCount(DateTimeOffset Start, long Count);
