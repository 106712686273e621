namespace Actors.Api.Meetings;

/// <summary>Builds the URLs that participants open. The base URL has no trailing slash.</summary>
internal static class MeetingUrls
{
    public static string GetLobbyUrl(this MeetingInfo meeting, string baseUrl) =>
        $"{baseUrl}/meeting/{meeting.Id}#link={meeting.UserKey}";

    public static string GetUserUrl(this MeetingInfo meeting, string baseUrl) =>
        $"{meeting.GetUrl(baseUrl)}join/user/{meeting.UserKey}/";

    public static string GetAgentUrl(this MeetingInfo meeting, string baseUrl) =>
        $"{meeting.GetUrl(baseUrl)}join/agent/{meeting.AgentKey}/";

    public static string GetLinkUrl(this MeetingInfo meeting, string baseUrl, LinkInfo link) =>
        $"{meeting.GetUrl(baseUrl)}join/link/{link.Key}/";
}
