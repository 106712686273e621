namespace Actors.Notifications;

/// <inheritdoc cref="IGroupGrain"/>
internal sealed class GroupGrain(GroupStore groups, TimeProvider time) : Grain, IGroupGrain
{
    private string Id => this.GetPortalId();

    public Task ReplaceMembersAsync(ImmutableArray<string> users) =>
        groups.ReplaceAsync(Id, users, time.GetUtcNow(), CancellationToken.None).AsTask();

    public Task AddMembersAsync(ImmutableArray<string> users) =>
        groups.AddAsync(Id, users, time.GetUtcNow(), CancellationToken.None).AsTask();

    public Task<int> RemoveMembersAsync(ImmutableArray<string> users) =>
        groups.RemoveAsync(Id, users, CancellationToken.None).AsTask();

    public Task<int> CountMembersAsync() => groups.CountAsync(Id, CancellationToken.None).AsTask();
}
