namespace Actors.Tallying.Doors;

/// <summary>A reader whose phone may hold scans that the database has lost.</summary>
public sealed record AwaitedReader(string Campaign, string Name);
