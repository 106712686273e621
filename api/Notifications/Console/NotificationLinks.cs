namespace Actors.Api.StaffConsole.Notifications;

/// <summary>
/// Builds the URLs of the console's notification pages. User and group ids go in the query string, because they may
/// contain slashes and dots.
/// </summary>
internal static class NotificationLinks
{
    public const string UpcomingUrl = "/console/notifications/upcoming";

    public static string GetSeriesUrl(string series) => UpcomingUrl + BuildQueryString("series", series);

    public static string GetExtendUrl(string series) =>
        $"/console/notifications/write{BuildQueryString("extend", series)}";

    public static string GetCopyUrl(string reference) => $"/console/notifications/write?copy={reference}";

    public static string GetMessageUrl(string reference) => $"/console/notifications/messages/{reference}";

    public static string GetPersonUrl(string id) => $"/console/notifications/people/person{BuildQueryString("id", id)}";

    public static string GetGroupUrl(string id) => $"/console/notifications/groups/group{BuildQueryString("id", id)}";

    public static string BuildQueryString(string name, string? id) => $"?{name}={Uri.EscapeDataString(id ?? "")}";
}
