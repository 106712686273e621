using Actors.Privacy;

namespace Actors.Notifications;

/// <summary>
/// An hourly job that applies the rules of <see cref="NotificationRetention"/>. It also removes devices that are
/// registered to more than one user.
/// </summary>
internal sealed class NotificationCleanUp(
    MessageCleanUp oldMessages,
    IGrainFactory grains,
    EndpointOwnerStore endpointOwners,
    GroupStore groups,
    PushUserStore users,
    PublicDeviceStore publicDevices,
    RetentionPeriods periods,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<NotificationCleanUp> logger
) : RetentionJob(scheduler, time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => RemoveSharedDevicesAsync(cancellationToken),
                () => oldMessages.RunAsync(cancellationToken),
                () => DeleteInactiveUsersAndMembersAsync(cancellationToken),
            ],
            cancellationToken
        );

    /// <summary>
    /// Removes devices whose push endpoint is registered to several users. There is no way to know which user owns the
    /// browser, so all are removed and the owner must subscribe again.
    /// </summary>
    private async Task RemoveSharedDevicesAsync(CancellationToken cancellationToken) =>
        await FanOut.ForEachSequentiallyAsync(
            await endpointOwners.ListSharedDevicesAsync(cancellationToken),
            shared =>
            {
                var (user, device, endpoint) = shared;
                return grains.GetUserGrain(user).RemoveStaleDeviceAsync(device, endpoint).WaitAsync(cancellationToken);
            },
            cancellationToken
        );

    private async Task DeleteInactiveUsersAndMembersAsync(CancellationToken cancellationToken)
    {
        var added = await periods.GetCutoffAsync(NotificationRetention.GroupMembers, cancellationToken);
        await Tables.DeleteInBatchesAsync(limit => groups.DeleteUnusedAsync(added, limit, cancellationToken));

        var cutoff = await periods.GetCutoffAsync(NotificationRetention.Users, cancellationToken);
        await Tables.DeleteInBatchesAsync(
            limit => publicDevices.DeleteInactiveAsync(cutoff, limit, cancellationToken),
            limit: 100
        );
        await KeysetPaging.FanOutAsync(
            KeysetPaging.ReadAsync<UserActivity>(last => users.ListInactiveAsync(cutoff, last, cancellationToken)),
            FanOut.DefaultLimit,
            async user =>
            {
                await grains.GetUserGrain(user.UserId).ExpireAsync(cutoff).WaitAsync(cancellationToken);
                return true;
            },
            cancellationToken
        );
    }
}
