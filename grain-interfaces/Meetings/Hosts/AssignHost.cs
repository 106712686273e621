namespace Actors.Meetings;

/// <summary>A request to make a member of the team a meeting's host.</summary>
/// <param name="Account">The ID of the new host's staff account.</param>
/// <param name="ReplacedLink">The number of a link of the host who is replaced, or null to add a host.</param>
/// <param name="Locale">The language of the new host's invitation.</param>
/// <param name="Address">The public base URL of Actors, without a trailing slash.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.assign-host")]
public sealed record AssignHost(string Account, int? ReplacedLink, string Locale, string Address);
