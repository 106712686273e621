namespace Actors.Meetings;

/// <summary>The immutable definition of a personal link. A repeated request must have identical content.</summary>
/// <param name="Id">The caller's ID for the link, unique among the meeting's links that are not revoked.</param>
/// <param name="Name">The participant's display name.</param>
/// <param name="Email">The recipient of the invitation, or null.</param>
/// <param name="User">The user who receives a push reminder before the meeting, or null.</param>
/// <param name="IsSingle">Whether the link can be used only once.</param>
/// <param name="NotBefore">When the link becomes valid, or null if only the meeting's window applies.</param>
/// <param name="NotAfter">When the link expires, or null if only the meeting's window applies.</param>
/// <param name="Locale">The language of the invitation: <c>fr</c> or <c>en</c>.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-content")]
public sealed record LinkContent(
    string Id,
    MeetingRole Role,
    string Name,
    string? Email,
    string? User,
    bool IsSingle,
    DateTimeOffset? NotBefore,
    DateTimeOffset? NotAfter,
    string Locale
);
