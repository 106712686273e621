namespace Actors.Meetings;

/// <summary>A request to join a meeting through a personal link.</summary>
/// <param name="Key">The secret from the link's URL.</param>
/// <param name="Visitor">A hash of a cookie that identifies the browser, or null.</param>
/// <param name="Confirms">
/// Whether the visitor pressed the button on the confirmation page. A single-use link works only after this
/// confirmation. Otherwise an email security scanner could use up the link just by opening it.
/// </param>
/// <param name="IsPreview">Whether to only check the link. A usable one gives <c>NeedsConfirmation</c>.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join-by-link")]
public sealed record JoinByLink(string Key, string? Visitor, bool Confirms, bool IsPreview = false);
