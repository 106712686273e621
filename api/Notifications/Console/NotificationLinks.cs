namespace Actors.Api.StaffConsole.Notifications;

/// <summary>
/// Builds the URLs of the console's notification pages. User and group ids go in the query string, because they may
/// contain slashes and dots.
/// </summary>
internal static class NotificationLinks
{
    public static string GetMessageUrl(string reference) => $"/console/notifications/messages/{reference}";

    public static string GetPersonUrl(string id) => $"/console/notifications/people/person{BuildQueryString("id", id)}";

    public static string GetGroupUrl(string id) => $"/console/notifications/groups/group{BuildQueryString("id", id)}";

    public static string BuildQueryString(string name, string? id) => $"?{name}={Uri.EscapeDataString(id ?? "")}";
}
