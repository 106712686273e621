namespace Actors.Api.Notifications;

/// <summary>Lets staff manage the public topics, and count the devices of a message before and after.</summary>
internal sealed class TopicService(TopicStore topics, BroadcastStore broadcasts, StaffActions actions)
{
    public async Task<ListPage<ListedTopic>> ListTopicsAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        EnsureCanRead(caller);
        return (await topics.ListWithCountsAsync(cancellationToken)).Page(query, topic => topic.Name);
    }

    public async Task<ListedTopic> GetTopicAsync(Caller caller, string topicId, CancellationToken cancellationToken)
    {
        EnsureCanRead(caller);
        return await topics.FindAsync(Ids.EnsureValid(topicId, nameof(topicId)), cancellationToken)
            ?? throw new ProblemException(PushProblems.TopicUnknown);
    }

    public async Task<PushAudienceSize> CountEveryoneAsync(Caller caller, CancellationToken cancellationToken)
    {
        EnsureCanRead(caller);
        return new(await broadcasts.CountAllDevicesAsync(cancellationToken));
    }

    public async Task<IReadOnlyList<BroadcastFailure>> ListFailuresAsync(
        Caller caller,
        string reference,
        CancellationToken cancellationToken
    )
    {
        EnsureCanRead(caller);
        return await broadcasts.ListFailuresAsync(Ids.EnsureValid(reference, nameof(reference)), cancellationToken);
    }

    public Task<ListedTopic> CreateTopicAsync(
        Caller caller,
        TopicRequest request,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, PushAudit.CreateTopic, PushScopes.Send, ColumnText.Truncate(request.Name), async () =>
        {
            ProblemException.ThrowIfInvalid(request);
            var topic = new PublicTopic(RandomNumberGenerator.GetHexString(12, lowercase: true), request.Name.Trim());
            if (!await topics.TryAddAsync(topic, cancellationToken))
            {
                var isFull = (await topics.ListAsync(cancellationToken)).Length >= TopicStore.MaxTopics;
                throw new ProblemException(isFull ? PushProblems.TooManyTopics : PushProblems.TopicNameTaken);
            }

            return new ListedTopic(topic.Id, topic.Name, Devices: 0);
        });

    public Task<ListedTopic> RenameTopicAsync(
        Caller caller,
        string topicId,
        TopicRequest request,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, PushAudit.RenameTopic, PushScopes.Send, ColumnText.Truncate(request.Name), async () =>
        {
            ProblemException.ThrowIfInvalid(request);
            var topic = await GetTopicAsync(caller, topicId, cancellationToken);
            var name = request.Name.Trim();
            return await topics.TryRenameAsync(new(topic.Id, name), cancellationToken)
                ? topic with
                {
                    Name = name,
                }
                : throw new ProblemException(PushProblems.TopicNameTaken);
        });

    public Task RemoveTopicAsync(Caller caller, string topicId) =>
        actions.RunAsync(
            caller,
            PushAudit.RemoveTopic,
            PushScopes.Send,
            ColumnText.Truncate(topicId),
            async () =>
            {
                var topic = await GetTopicAsync(caller, topicId, CancellationToken.None);
                await topics.DeleteAsync(topic.Id, CancellationToken.None);
                return topic;
            },
            topic => topic.Name
        );

    private void EnsureCanRead(Caller caller) =>
        actions.Authorize(caller, caller.HasScope(PushScopes.Manage) ? PushScopes.Manage : PushScopes.Send);
}

/// <summary>The number of devices that a message would address.</summary>
internal sealed record PushAudienceSize(int Devices);
