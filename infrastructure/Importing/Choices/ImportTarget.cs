namespace Actors.Importing;

/// <summary>The list into which files are imported.</summary>
/// <param name="Kind">A stored name, such as <c>attendees</c>. Lists of one kind have the same fields.</param>
/// <param name="Campaign">The campaign that owns the list, or an empty string.</param>
public sealed record ImportTarget(string Kind, string Campaign = "");
