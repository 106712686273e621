namespace Actors.Notifications;

/// <summary>
/// A user's membership in a group. The user does not receive group messages that were created before they joined.
/// </summary>
public sealed record GroupMembership(string Group, string User, DateTimeOffset Added);
