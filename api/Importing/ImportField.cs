namespace Actors.Api.Importing;

/// <summary>A field that an import reads from a column.</summary>
/// <param name="Name">The field's name in the API.</param>
/// <param name="Headers">The comma-separated column headers that identify the field, in order of preference.</param>
public sealed record ImportField(
    string Name,
    string English,
    string French,
    string Headers,
    bool IsDate = false,
    string? Russian = null
);
