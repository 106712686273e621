using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>The <c>/bbb</c> response body that describes a personal link.</summary>
internal sealed record PasserelleLinkResponse(
    string Id,
    string Role,
    string Name,
    string? Email,
    string? User,
    string Use,
    string Locale,
    string? NotBefore,
    string? NotAfter,
    string? Created,
    string? FirstUsed,
    int Joined,
    string? Revoked,
    string? Invited,
    string? Url
)
{
    /// <summary>After creating a host's link: the hosts who are double-booked. Omitted if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Warnings { get; init; }

    public static PasserelleLinkResponse From(LinkInfo link, MeetingInfo meeting, string baseUrl) =>
        new(
            link.Content.Id,
            link.Content.Role is MeetingRole.Agent ? "agent" : "user",
            link.Content.Name,
            link.Content.Email,
            link.Content.User,
            link.Content.IsSingle ? "single" : "multi",
            link.Content.Locale,
            Times.Format(link.Content.NotBefore),
            Times.Format(link.Content.NotAfter),
            Times.Format(link.Created),
            Times.Format(link.FirstUsed),
            link.Joined,
            Times.Format(link.Revoked),
            Times.Format(link.Invited),
            link.Revoked is null ? meeting.GetLinkUrl(baseUrl, link) : null
        );
}
