namespace Actors.Api.Importing;

/// <summary>An attendee or member field, such as the email address, that can be imported from a column.</summary>
/// <param name="Name">The field's name in the API.</param>
/// <param name="Headers">
/// The column headers that are recognised as this field, separated by commas, best match first.
/// </param>
public sealed record ImportField(
    string Name,
    string English,
    string French,
    string Headers,
    bool IsDate = false,
    string? Russian = null
);
