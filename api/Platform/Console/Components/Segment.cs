namespace Actors.Api.StaffConsole.Components;

/// <summary>One choice of a Segments control.</summary>
/// <param name="Count">The number of rows that the choice shows, or null if it is not known.</param>
public sealed record Segment(string Value, string Label, long? Count = null);
