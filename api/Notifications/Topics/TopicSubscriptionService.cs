namespace Actors.Api.Notifications;

/// <summary>Lets a browser manage its own subscription to public topics, without an account.</summary>
internal sealed class TopicSubscriptionService(
    TopicStore topics,
    PublicDeviceStore devices,
    PushEndpointRules rules,
    TimeProvider time
)
{
    /// <summary>Bounds what anonymous callers can store. Only concurrent requests can exceed it.</summary>
    internal int MaxDevices { get; init; } = 250_000;

    /// <summary>A rate limit alone would let one network take every place, because subscriptions last.</summary>
    private int MaxDevicesPerNetwork => Math.Max(1, MaxDevices / 100);

    /// <param name="network">The caller's key from <see cref="ClientNetworks.GetSiteKey"/>.</param>
    public async Task<SubscribedTopics> SaveAsync(
        TopicSubscriptionRequest request,
        string network,
        CancellationToken cancellationToken
    )
    {
        if (!rules.IsAllowedWithoutAccount(request.Subscription.Endpoint))
        {
            throw ProblemException.ForField(
                "subscription.endpoint",
                Translatable("This browser’s push service is not supported. Try another browser.")
            );
        }

        var offered = await topics.ListAsync(cancellationToken);
        var chosen = offered.Select(topic => topic.Id).Intersect(request.TopicIds, StringComparer.Ordinal).ToList();
        if (chosen.Count == 0)
        {
            var reason = request.TopicIds is []
                ? Translatable("Choose at least one topic.")
                : Translatable("There is no such topic.");
            throw ProblemException.ForField("topicIds", reason);
        }

        var subscription = request.Subscription.ToSubscription();
        var id = PublicDeviceStore.GetId(subscription.Endpoint, subscription.Auth.AsSpan());
        var networkGroup = PublicDeviceStore.GetNetworkGroup(network);
        if (!await devices.ExistsAsync(id, cancellationToken) && !await HasRoomAsync(networkGroup, cancellationToken))
        {
            throw new ProblemException(PushProblems.TooManySubscribers);
        }

        return await devices.TrySaveAsync(subscription, chosen, networkGroup, time.GetUtcNow(), cancellationToken)
            ? await DescribeAsync(id, cancellationToken)
            : throw new ProblemException(PushProblems.EndpointTaken);
    }

    public async Task<SubscribedTopics> GetAsync(TopicSubscriptionKey key, CancellationToken cancellationToken) =>
        await DescribeAsync(await GetDeviceIdAsync(key, cancellationToken), cancellationToken);

    public async Task RemoveAsync(TopicSubscriptionKey key, CancellationToken cancellationToken) =>
        await devices.DeleteAsync([await GetDeviceIdAsync(key, cancellationToken)], cancellationToken);

    private async Task<bool> HasRoomAsync(int networkGroup, CancellationToken cancellationToken) =>
        await devices.CountInNetworkGroupAsync(networkGroup, cancellationToken) < MaxDevicesPerNetwork
        && await devices.CountAsync(cancellationToken) < MaxDevices;

    private async Task<SubscribedTopics> DescribeAsync(string id, CancellationToken cancellationToken) =>
        new(
            await devices.ListTopicIdsAsync(id, cancellationToken),
            await devices.ListNewsAsync(id, time.GetUtcNow(), cancellationToken)
        );

    private async Task<string> GetDeviceIdAsync(TopicSubscriptionKey key, CancellationToken cancellationToken)
    {
        var id = key.ToDeviceId();
        return await devices.ExistsAsync(id, cancellationToken)
            ? id
            : throw new ProblemException(PushProblems.SubscriptionUnknown);
    }
}

/// <summary>The public topics that a browser is subscribed to.</summary>
/// <param name="Messages">
/// Messages of the last 30 days to these topics or to everyone, newest first: the last 20, and each topic's latest.
/// </param>
internal sealed record SubscribedTopics(IReadOnlyList<string> TopicIds, IReadOnlyList<NewsMessage> Messages);
