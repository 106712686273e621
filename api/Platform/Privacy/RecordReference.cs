namespace Actors.Api.Privacy;

/// <summary>Identifies a record that a search has found.</summary>
/// <param name="Kind">The kind of record, such as <c>attendee</c>.</param>
/// <param name="Id">The record's ID, exactly as the search returned it.</param>
public sealed record RecordReference(string Kind, string Id);
