namespace Actors.Notifications;

/// <summary>A user's membership in a group. The user receives only messages created after being added.</summary>
public sealed record GroupMembership(string Group, string User, DateTimeOffset Added);
