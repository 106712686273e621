namespace Actors.Notifications;

/// <summary>A named group of users that can be the recipient of a message.</summary>
[Alias("actors.notifications.group")]
public interface IGroupGrain : IGrainWithStringKey
{
    /// <summary>Replaces all members atomically.</summary>
    /// <param name="users">At most 100,000 distinct user ids.</param>
    [Alias("replace"), Idempotent]
    Task ReplaceMembersAsync(ImmutableArray<string> users);

    /// <summary>Adds the users who are not members yet.</summary>
    [Alias("add"), Idempotent]
    Task AddMembersAsync(ImmutableArray<string> users);

    /// <summary>Removes members and returns how many were removed.</summary>
    [Alias("remove"), AtMostOnce]
    Task<int> RemoveMembersAsync(ImmutableArray<string> users);

    /// <summary>Returns the number of members.</summary>
    [Alias("count"), Idempotent, AlwaysInterleave]
    Task<int> CountMembersAsync();
}
