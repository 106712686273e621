namespace Actors.Notifications;

/// <summary>A group and the number of its members. A group exists only while it has members.</summary>
public sealed record ListedGroup(string Id, long Members);
