namespace Actors.Meetings;

/// <summary>A request to join a meeting through a personal link.</summary>
/// <param name="Key">The secret from the link's URL.</param>
/// <param name="Visitor">A hash that identifies the browser, or null.</param>
/// <param name="Confirms">
/// Whether the visitor pressed the confirmation button. A single-use link requires it, so that an email security
/// scanner that opens the link does not use it up.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join-by-link")]
public sealed record JoinByLink(string Key, string? Visitor, bool Confirms);
