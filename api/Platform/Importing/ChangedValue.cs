namespace Actors.Api.Importing;

/// <summary>A value that a line of the file replaces. No value is an empty string.</summary>
/// <param name="Field">The field's label, in the requested language.</param>
public sealed record ChangedValue(int Line, string Field, string OldValue, string NewValue);
