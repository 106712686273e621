namespace Actors.Api.Tallying.Events;

/// <summary>A set of entry rules for a common kind of event, and what it would change in a campaign.</summary>
/// <param name="Id">
/// <c>single-entrance</c>, <c>several-days</c>, <c>zones</c>, <c>passes</c>, <c>multi-entry</c> or <c>head-counts</c>.
/// </param>
/// <param name="Changes">The zones and ticket types that the preset would create or change.</param>
/// <param name="Problem">Why the preset cannot be applied to the campaign, or null if it can.</param>
public sealed record PresetView(
    string Id,
    string Name,
    string Description,
    IReadOnlyList<PresetChange> Changes,
    string? Problem
);

/// <summary>A zone or ticket type that a preset would create or change.</summary>
/// <param name="Kind"><c>zone</c> or <c>ticketType</c>.</param>
/// <param name="Before">Its current rules in plain words, or null if it does not exist yet.</param>
/// <param name="After">Its rules after the preset has been applied.</param>
public sealed record PresetChange(string Kind, string Id, string Name, string? Before, string After);
