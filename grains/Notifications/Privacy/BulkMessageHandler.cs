using Actors.Privacy;

namespace Actors.Notifications;

/// <summary>
/// Finds, exports and erases a message to several recipients whose text names a person.
/// </summary>
internal sealed class BulkMessageHandler(
    IGrainFactory grains,
    BulkMessageStore store,
    MessageStore messages,
    TimeProvider time
) : IPersonalDataHandler
{
    private const int MessagesPerStep = 50;

    public string Kind => "notification-message";

    public LocalizableText Title { get; } = Translatable("Notification to several recipients");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var match = new PersonMatch(query.Text);
        var found = new List<PersonalRecord>();
        var usualTexts = (await store.ListUsualTextsAsync(cancellationToken)).ToAsyncEnumerable();
        await foreach (var message in store.ReadNewestAsync(match.CreateFilter(), cancellationToken).Concat(usualTexts))
        {
            var content = NotificationContentCodec.DecodeOrNull(message.Content);
            if (content is not null && match.IsMatch([content.Summary, content.Body]))
            {
                var id = message.GetRecordId();
                if (!found.Exists(record => record.Id == id))
                {
                    found.Add(new(id, content.Summary, [content.Origin, ColumnText.Truncate(content.Body)], []));
                }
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
        var dates = id.Any(char.IsControl) ? [] : await store.ListAsync(id, cancellationToken);
        if (dates.Count == 0 && await store.FindUsualTextAsync(id, cancellationToken) is { } text)
        {
            dates.Add(text);
        }

        return dates.Count == 0 ? null : [new("message", Title, [.. dates.Select(Describe)])];
    }

    public Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult(RecordTraces.None);

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (await store.FindUsualTextAsync(id, cancellationToken) is { } text)
        {
            await store.EraseUsualTextAsync(text, cancellationToken);
        }

        var dates = await store.ListAsync(id, cancellationToken);
        foreach (var date in dates.Take(MessagesPerStep))
        {
            if (!await TryEraseMessageAsync(date.Id, cancellationToken))
            {
                return false;
            }
        }

        return dates.Count <= MessagesPerStep;
    }

    public async Task WithholdAsync(string id, CancellationToken cancellationToken)
    {
        foreach (var date in await store.ListAsync(id, cancellationToken))
        {
            var reference = PushHistory.GetMessageReference(date.Id);
            await messages.StopAsync(reference, time.GetUtcNow(), cancellationToken);
            await messages.TryWithdrawAsync(reference, cancellationToken);
        }
    }

    private static PersonalDataField[] Describe(BulkMessageRow message) =>
        [
            new("createdAt", Translatable("Date"), message.Created),
            .. NotificationUserExport.DescribeContent(user: null, message.Content),
        ];

    private async Task<bool> TryEraseMessageAsync(string id, CancellationToken cancellationToken)
    {
        var queues = await messages.StopAsync(PushHistory.GetMessageReference(id), time.GetUtcNow(), cancellationToken);
        await Task.WhenAll(queues.Select(queue => grains.GetPushQueueGrain(queue).ReloadAsync()));

        // Wait for the end of the fan-out, which could otherwise add notifications after the last batch.
        var message = await messages.ReadAsync(id, cancellationToken);
        if (message is { Progress.IsDone: false })
        {
            // After a restore, the sweep that would resume it is waiting for this erasure.
            await grains.GetMessageGrain(id).WakeAsync();
            return false;
        }

        return message is null || await store.DeleteBatchAsync(id, cancellationToken);
    }
}
