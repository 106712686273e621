using Actors.Privacy;

namespace Actors.Notifications;

/// <summary>
/// Finds, exports and erases a message to several recipients whose text names a person. Its ID is the reference.
/// </summary>
internal sealed class BulkMessageHandler(
    IGrainFactory grains,
    BulkMessageStore store,
    MessageStore messages,
    TimeProvider time
) : IPersonalDataHandler
{
    public string Kind => "notification-message";

    public LocalizableText Title { get; } = Translatable("Notification to several recipients");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var match = new PersonMatch(query.Text);
        var found = new List<PersonalRecord>();
        await foreach (var message in store.ReadNewestAsync(cancellationToken))
        {
            var content = NotificationContentCodec.DecodeOrNull(message.Content);
            if (content is not null && match.IsMatch([content.Summary, content.Body]))
            {
                var reference = PushHistory.GetMessageReference(message.Id);
                found.Add(new(reference, content.Summary, [content.Origin, ColumnText.Truncate(content.Body)], []));
            }

            if (found.Count > IPersonalDataHandler.MaxResults)
            {
                break;
            }
        }

        return found;
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        if (!id.All(char.IsAsciiHexDigit) || await store.FindAsync(id, cancellationToken) is not { } message)
        {
            return null;
        }

        PersonalDataField[] fields =
        [
            new("createdAt", Translatable("Date"), message.Created),
            .. NotificationUserExport.DescribeContent(user: null, message.Content),
        ];
        return [new("message", Title, [fields])];
    }

    public Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult(RecordTraces.None);

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        var queues = await messages.StopAsync(id, time.GetUtcNow(), cancellationToken);
        await Task.WhenAll(queues.Select(queue => grains.GetPushQueueGrain(queue).ReloadAsync()));

        // Wait for the end of the fan-out, which could otherwise add notifications after the last batch.
        var message = await store.FindAsync(id, cancellationToken);
        return message is null || (message.Done && await store.DeleteBatchAsync(message.Id, cancellationToken));
    }
}
