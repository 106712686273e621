using Microsoft.AspNetCore.WebUtilities;

namespace Actors.Api.Meetings;

/// <summary>The link with which a browser last went to a conference. It is kept in a cookie of that meeting.</summary>
/// <remarks>
/// The URL to which BigBlueButton returns a refused browser cannot contain the link's key, because BigBlueButton would
/// log it. The browser can change the cookie, so only the meeting can tell whether the key is valid.
/// </remarks>
/// <param name="SharedRole">The role of a shared link, or null for a personal link.</param>
/// <param name="FullName">The name that the visitor chose for a shared link, or null.</param>
/// <param name="Language">The code of the invitation's language, or null to leave the choice to the browser.</param>
internal sealed record JoinAttempt(string Slug, MeetingRole? SharedRole, string Key, string? FullName, string? Language)
{
    private const string CookieName = "actors-join";

    public static JoinAttempt? Find(HttpContext http)
    {
        var values = QueryHelpers.ParseQuery(http.Request.Cookies[CookieName]);
        if (Get("slug") is not { } slug || Get("key") is not { } key)
        {
            return null;
        }

        MeetingRole? role = Get("role") switch
        {
            nameof(MeetingRole.User) => MeetingRole.User,
            nameof(MeetingRole.Agent) => MeetingRole.Agent,
            _ => null,
        };
        return new(slug, role, key, Get("name"), Get("language"));

        string? Get(string name) => values.GetValueOrDefault(name) is [{ Length: > 0 } value] ? value : null;
    }

    public void Remember(HttpContext http, Guid meeting)
    {
        var values = QueryString.Create(
            new Dictionary<string, string?>
            {
                ["slug"] = Slug,
                ["role"] = SharedRole?.ToString(),
                ["key"] = Key,
                ["name"] = BbbRules.ToSentName(FullName ?? ""),
                ["language"] = Language,
            }
        );
        var options = VisitorCookie.CreateOptions(http, JoinRefusals.GetPath(meeting));
        http.Response.Cookies.Append(CookieName, values.Value!, options);
    }

    /// <summary>Returns the link as a local URL.</summary>
    public string GetJoinUrl(Guid meeting)
    {
        var kind = SharedRole switch
        {
            MeetingRole.User => "user",
            MeetingRole.Agent => "agent",
            _ => "link",
        };
        var path = $"/bbb/{Uri.EscapeDataString(Slug)}/meeting/{meeting:D}/join/{kind}/{Uri.EscapeDataString(Key)}/";
        return FullName is null ? path : QueryHelpers.AddQueryString(path, "fullName", FullName);
    }
}
