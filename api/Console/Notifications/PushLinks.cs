namespace Actors.Api.StaffConsole.Notifications;

/// <summary>
/// Builds the URLs of the console's notification pages. User and group ids go in the query string, because they may
/// contain slashes and dots.
/// </summary>
internal static class PushLinks
{
    public static string Message(string reference) => $"/console/notifications/messages/{reference}";

    public static string Person(string id) => $"/console/notifications/people/person{Query("id", id)}";

    public static string Group(string id) => $"/console/notifications/groups/group{Query("id", id)}";

    public static string Query(string name, string? id) => $"?{name}={Uri.EscapeDataString(id ?? "")}";
}
