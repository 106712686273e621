using Actors.Privacy;

namespace Actors.Notifications;

/// <summary>Finds, exports and erases a recipient of notifications, by the ID that the portal chose.</summary>
internal sealed class NotificationUserHandler(IGrainFactory grains, UserDataStore data) : IPersonalDataHandler
{
    private const int MaxUserIdLength = 128;

    public string Kind => "notification-user";

    public LocalizableText Title { get; } = Translatable("Recipient of notifications");

    public bool HasPersonalIds => true;

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        // User IDs are case-sensitive. Try lower case too, because many portals use email addresses.
        var found = new Dictionary<string, PersonalRecord>(StringComparer.Ordinal);
        foreach (var user in new[] { query.Text, query.Text.ToLowerInvariant() }.Distinct().Where(IsValidId))
        {
            if (await data.ExistsAsync(user, cancellationToken))
            {
                found.Add(user, new PersonalRecord(user, user, [], [user]));
            }
        }

        // The name in a message may not be the recipient's. Each result includes the message's title, so that staff
        // can check who is meant.
        var match = new PersonMatch(query.Text);
        await foreach (var message in data.ReadDirectMessagesAsync(match.CreateFilter(), cancellationToken))
        {
            if (
                message.FindRecipient() is not { } user
                || found.ContainsKey(user)
                || NotificationContentCodec.DecodeOrNull(message.Content) is not { } content
            )
            {
                continue;
            }

            var isReferenced = message.Id == query.Text || PushHistory.GetMessageReference(message.Id) == query.Text;
            string[] texts = [content.Summary, ReservedUserIds.IsReserved(user) ? "" : content.Body];
            if (isReferenced || match.IsMatch(texts))
            {
                var mention = match.FindMention([user], texts);
                found.Add(user, new PersonalRecord(user, user, [content.Summary], [user]) { Mention = mention });
            }

            if (found.Count > IPersonalDataHandler.MaxResults)
            {
                break;
            }
        }

        return [.. found.Values];
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        if (!IsValidId(id) || !await data.ExistsAsync(id, cancellationToken))
        {
            return null;
        }

        // Read one more row than a section holds, to detect that it is truncated.
        const int Limit = PersonalDataSection.MaxItems + 1;
        var user = grains.GetUserGrain(id);
        return
        [
            NotificationUserExport.FromPreferences(id, await user.GetPreferencesAsync()),
            NotificationUserExport.FromDevices(await user.GetDevicesAsync()),
            NotificationUserExport.FromGroups(await data.ListGroupsAsync(id, Limit, cancellationToken)),
            NotificationUserExport.FromNotifications(
                id,
                await data.ListNotificationsAsync(id, Limit, cancellationToken)
            ),
            NotificationUserExport.FromScheduledMessages(
                id,
                await data.ListScheduledMessagesAsync(id, Limit, cancellationToken)
            ),
            NotificationUserExport.FromDeliveries(await data.ListDeliveriesAsync(id, Limit, cancellationToken)),
        ];
    }

    public Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        if (!IsValidId(id))
        {
            return Task.FromResult(RecordTraces.None);
        }

        // The audit log has decoded paths, except that a slash in an ID stays escaped.
        var spellings = new[] { id, id.Replace("/", "%2F", StringComparison.Ordinal) }.Distinct().ToList();

        // A portal can name a group after its only member.
        var subjects = spellings.Select(PushAuditSubjects.User).Concat(spellings.Select(PushAuditSubjects.Group));
        var traces = new RecordTraces
        {
            Webhooks = [new WebhookTrace(DeliveryWebhookEvents.TypePrefix, "user", id)],
            Audit = [.. subjects.Select(subject => new AuditTrace(subject))],
        };
        return Task.FromResult(traces);
    }

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (!IsValidId(id))
        {
            return true;
        }

        // Start with the messages. Otherwise they could create new notifications for the erased user.
        if (await data.RemoveRecipientAsync(id, cancellationToken))
        {
            return await grains.GetUserGrain(id).EraseAsync().WaitAsync(cancellationToken);
        }

        // After a restore, the sweep that would resume these is waiting for this erasure.
        foreach (var message in await data.ListResumingMessagesAsync(id, cancellationToken))
        {
            await grains.GetMessageGrain(message).WakeAsync();
        }

        return false;
    }

    public async Task WithholdAsync(string id, CancellationToken cancellationToken) =>
        await data.CancelDeliveriesAsync(id, cancellationToken);

    public Task<IReadOnlyList<WithheldPart>> ListPartsAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<WithheldPart>>(
            IsValidId(id) ? [new(id, grains.GetUserGrain(id).GetGrainId())] : []
        );

    public IAsyncEnumerable<string> ListIdsAsync(CancellationToken cancellationToken) =>
        data.ListUsersAsync(cancellationToken);

    private static bool IsValidId(string id) => id.Length is > 0 and <= MaxUserIdLength && !id.Any(char.IsControl);
}
