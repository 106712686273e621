namespace Actors.Api.Notifications;

/// <summary>Authorizes and audits staff queries for messages, users, devices and groups.</summary>
internal sealed class PushHistoryService(
    IGrainFactory grains,
    PushHistory history,
    PushDirectory directory,
    TotalReader totals,
    SeriesReader seriesReader,
    StaffActions actions,
    TimeProvider time
)
{
    public Task<PushMessageHistory> ListMessagesAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ReadPersonalAsync(caller, PushAudit.ViewNotifications, async () =>
        {
            var page = await history.ListMessagesAsync(query, cancellationToken);
            var completeFrom = await totals.FindCompleteFromAsync(NotificationTotals.HistorySubject, cancellationToken);
            return new PushMessageHistory(page.Items, page.Total, completeFrom);
        });

    public Task<ListPage<ListedMessage>> ListUpcomingMessagesAsync(
        Caller caller,
        string? seriesId,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ReadPersonalAsync(caller, PushAudit.ListUpcomingMessages, () =>
        {
            var series = seriesId is null ? null : Ids.EnsureValid(seriesId, nameof(seriesId));
            return history.ListUpcomingAsync(series, query, cancellationToken);
        });

    public Task<ListPage<ListedMessage>> ListSeriesMessagesAsync(
        Caller caller,
        string series,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        ReadPersonalAsync(caller, PushAudit.ListSeriesMessages, () =>
            history.ListSeriesAsync(Ids.EnsureValid(series), query, cancellationToken)
        );

    public Task<SeriesContinuation> GetSeriesAsync(Caller caller, string series, CancellationToken cancellationToken) =>
        ReadPersonalAsync(caller, PushAudit.ListSeriesMessages, () =>
            seriesReader.ReadAsync(series, cancellationToken)
        );

    public async Task<MessageReport> GetMessageAsync(
        Caller caller,
        string reference,
        CancellationToken cancellationToken
    ) =>
        await ReadPersonalAsync(caller, PushAudit.GetMessage, () =>
            history.FindMessageAsync(Ids.EnsureValid(reference, nameof(reference)), cancellationToken)
        ) ?? throw new ProblemException(PushProblems.NotificationUnknown);

    public Task<ListPage<RecipientOutcome>> ListRecipientsAsync(
        Caller caller,
        string reference,
        bool undelivered,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        ReadPersonalAsync(caller, PushAudit.ListRecipients, () =>
            history.ListRecipientsAsync(
                Ids.EnsureValid(reference, nameof(reference)),
                undelivered,
                query,
                cancellationToken
            )
        );

    public Task<ListPage<ListedUser>> ListUsersAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ReadPersonalAsync(caller, PushAudit.ListUsers, () => directory.ListUsersAsync(query, cancellationToken));

    public async Task<UserReport> GetUserAsync(Caller caller, string? user, CancellationToken cancellationToken)
    {
        var access = actions.Authorize(caller.WithoutPath(), PushScopes.Manage);
        var id = Ids.EnsureValid(user);
        await access.RecordReadAsync(PushAudit.ViewRecipients);
        var grain = grains.GetUserGrain(id);
        return new(
            id,
            [.. (await grain.GetDevicesAsync()).Select(DeviceResponse.Create)],
            (await grain.GetExpiredDevicesAsync()).Length,
            NotificationPreferencesResponse.Create(await grain.GetPreferencesAsync()),
            await directory.ListUserGroupsAsync(id, cancellationToken),
            await history.ListScheduledMessagesAsync(id, time.GetUtcNow(), cancellationToken)
        );
    }

    public Task<ListPage<RecipientOutcome>> ListReceivedAsync(
        Caller caller,
        string? user,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        ReadPersonalAsync(caller, PushAudit.ListReceived, () =>
            history.ListUserMessagesAsync(Ids.EnsureValid(user), query, cancellationToken)
        );

    public Task<ListPage<ListedGroup>> ListGroupsAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PushScopes.Manage);
        return directory.ListGroupsAsync(query, cancellationToken);
    }

    public ValueTask<int> CountGroupDevicesAsync(Caller caller, string group, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PushScopes.Manage);
        return directory.CountGroupDevicesAsync(Ids.EnsureValid(group), cancellationToken);
    }

    private async Task<T> ReadPersonalAsync<T>(Caller caller, AuditAction action, Func<Task<T>> read)
    {
        var access = actions.Authorize(caller.WithoutPath(), PushScopes.Manage);
        var result = await read();
        await access.RecordReadAsync(action);
        return result;
    }
}
