namespace Actors.Api.Tallying;

/// <summary>The attendees who match a search at the check-in desk.</summary>
/// <param name="Items">At most 10 attendees, sorted by name.</param>
/// <param name="More">Whether more attendees match. There is no paging, so use a more specific search.</param>
public sealed record DeskSearchResponse(IReadOnlyList<DeskAttendee> Items, bool More);
