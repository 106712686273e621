using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>A personal link to a meeting.</summary>
/// <param name="Id">The ID that the link's creator chose.</param>
/// <param name="Role"><c>user</c> or <c>agent</c>.</param>
/// <param name="Use"><c>multi</c>, or <c>single</c> for a link that works only once.</param>
/// <param name="Joined">The number of successful joins through the link.</param>
/// <param name="Revoked">When the link was revoked, or null if it is active.</param>
/// <param name="Invited">When an invitation was last requested, or null if none was.</param>
/// <param name="Declined">When the user said "I cannot come", or null. A new start or a join resets it.</param>
/// <param name="Url">The URL with which the holder joins, or null if the link is revoked.</param>
internal sealed record MeetingLinkResponse(
    string Id,
    string Role,
    string Name,
    string? Email,
    string? User,
    string Use,
    string Locale,
    DateTimeOffset? NotBefore,
    DateTimeOffset? NotAfter,
    DateTimeOffset Created,
    DateTimeOffset? FirstUsed,
    int Joined,
    DateTimeOffset? Revoked,
    DateTimeOffset? Invited,
    DateTimeOffset? Declined,
    string? Url
)
{
    /// <summary>
    /// Only in the response to creating a host's link: the other meetings that this meeting's hosts have at its time.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<HostClash>? Clashes { get; init; }

    public static MeetingLinkResponse From(MeetingInfo meeting, LinkInfo link, string baseUrl) =>
        new(
            link.Content.Id,
            link.Content.Role is MeetingRole.Agent ? "agent" : "user",
            link.Content.Name,
            link.Content.Email,
            link.Content.User,
            link.Content.IsSingle ? "single" : "multi",
            link.Content.Locale,
            link.Content.NotBefore,
            link.Content.NotAfter,
            link.Created,
            link.FirstUsed,
            link.Joined,
            link.Revoked,
            link.Invited,
            link.Declined,
            link.Revoked is null ? meeting.GetLinkUrl(baseUrl, link) : null
        );
}
