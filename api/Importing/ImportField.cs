namespace Actors.Api.Importing;

/// <summary>An attendee or member field, such as the email address, that can be imported from a column.</summary>
/// <param name="Name">The field's name in the API.</param>
/// <param name="Label">The field's name in the console.</param>
/// <param name="Headers">
/// The column headers that are recognised as this field, separated by commas, best match first.
/// </param>
public sealed record ImportField(string Name, LocalizableText Label, string Headers, bool IsDate = false);
