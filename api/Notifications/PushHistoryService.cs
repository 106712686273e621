using System.Runtime.CompilerServices;

namespace Actors.Api.Notifications;

/// <summary>Authorizes and audits staff queries for messages, users, devices and groups.</summary>
internal sealed class PushHistoryService(IGrainFactory grains, PushHistory history, AuditTrail audit, TimeProvider time)
{
    public Task<ListPage<ListedMessage>> ListMessagesAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    ) => For(caller).ListMessagesAsync(query, cancellationToken);

    public async Task<MessageReport> GetMessageAsync(
        Caller caller,
        string reference,
        CancellationToken cancellationToken
    ) =>
        await For(caller).FindAsync(Ids.Checked(reference), cancellationToken)
        ?? throw new ProblemException(PushProblems.NotificationUnknown);

    public Task<ListPage<PushReceipt>> ListRecipientsAsync(
        Caller caller,
        string reference,
        bool undelivered,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        ReadPersonalAsync(caller, () =>
            history.ListRecipientsAsync(Ids.Checked(reference), undelivered, query, cancellationToken)
        );

    public Task<ListPage<ListedUser>> ListUsersAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ReadPersonalAsync(caller, () => history.ListUsersAsync(query, cancellationToken));

    public async Task<UserReport> GetUserAsync(Caller caller, string? user, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.PushManage);
        var id = Ids.Checked(user);
        await audit.AddAccessAsync(caller.WithoutPath());
        var grain = grains.GetUserGrain(id);
        return new(
            id,
            [.. (await grain.GetDevicesAsync()).Select(DeviceBody.Of)],
            (await grain.GetExpiredDevicesAsync()).Length,
            PreferencesBody.Of(await grain.GetPreferencesAsync()),
            await history.ListGroupsOfAsync(id, cancellationToken),
            await history.ListScheduledAsync(id, time.GetUtcNow(), cancellationToken)
        );
    }

    public Task<ListPage<PushReceipt>> ListReceivedAsync(
        Caller caller,
        string? user,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ReadPersonalAsync(caller, () => history.ListReceivedAsync(Ids.Checked(user), query, cancellationToken));

    public Task<ListPage<ListedGroup>> ListGroupsAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    ) => For(caller).ListGroupsAsync(query, cancellationToken);

    public Task<ListPage<GroupMembership>> ListMembersAsync(
        Caller caller,
        string? group,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ReadPersonalAsync(caller, () => history.ListMembersAsync(Ids.Checked(group), query, cancellationToken));

    private async Task<T> ReadPersonalAsync<T>(Caller caller, Func<Task<T>> read, [CallerMemberName] string action = "")
    {
        caller.Needs(Scopes.PushManage);
        var result = await read();
        await audit.AddAccessAsync(caller.WithoutPath(), action: action);
        return result;
    }

    private PushHistory For(Caller caller)
    {
        caller.Needs(Scopes.PushManage);
        return history;
    }
}

/// <summary>The devices, preferences and groups that determine which notifications reach a user.</summary>
/// <param name="ExpiredDevices">The number of former devices whose subscriptions the push service ended.</param>
/// <param name="Scheduled">Messages that are not due yet.</param>
internal sealed record UserReport(
    string Id,
    IReadOnlyList<DeviceBody> Devices,
    int ExpiredDevices,
    PreferencesBody Preferences,
    IReadOnlyList<GroupMembership> Groups,
    IReadOnlyList<ListedMessage> Scheduled
);
