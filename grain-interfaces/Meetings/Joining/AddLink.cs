namespace Actors.Meetings;

/// <summary>A request to create a personal link.</summary>
/// <param name="Invites">Whether to email an invitation. Repeating the request does not send it again.</param>
/// <param name="Address">The public base URL of Actors, without a trailing slash.</param>
/// <param name="Account">The ID of the staff account that creates a host link for itself, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.add-link")]
public sealed record AddLink(LinkDefinition Content, bool Invites, string Address, string? Account = null);
