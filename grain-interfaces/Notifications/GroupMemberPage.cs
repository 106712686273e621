namespace Actors.Notifications;

/// <summary>A page of the members of a group.</summary>
/// <param name="Count">The total number of members in the group.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.group-page")]
public sealed record GroupMemberPage(ImmutableArray<string> Users, int Count);
