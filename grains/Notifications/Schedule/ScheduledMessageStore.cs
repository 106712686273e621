namespace Actors.Notifications;

/// <summary>Cancels or replaces a scheduled message for its sender, who knows its ID.</summary>
/// <remarks>
/// Both writes lock the row that <see cref="MessageStore.TryStartAsync"/> updates, so all recipients get the same
/// version, and none gets a cancelled message.
/// </remarks>
public sealed class ScheduledMessageStore(Tables tables, TimeProvider time)
{
    /// <summary>Cancels a message. Repeating the call succeeds.</summary>
    /// <returns>False if the message does not exist, or its sending has begun.</returns>
    public async Task<bool> TryCancelAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"UPDATE push_message SET stopped = true, done = true WHERE id = @id AND NOT {NotificationTotals.HasBegunSql}",
            new { id },
            cancellationToken
        ) > 0;

    /// <summary>Replaces a message's content, times and recipients. Repeating the call succeeds, also once it is sent.</summary>
    /// <remarks>The first request's fingerprint stays, so that a late retry of it is still recognised.</remarks>
    /// <returns>False if the message does not exist or was stopped, or if another version of it is being sent.</returns>
    public async Task<bool> TryReplaceAsync(string id, SendMessage command, CancellationToken cancellationToken)
    {
        const string IsWaitingSql =
            "id = @Id AND series IS NULL AND due > created AND NOT (started OR stopped OR done)";
        var message = StoredMessage.Create(id, command, time.GetUtcNow());

        // The first update only locks the row. A message counts as scheduled only if it was created before it is due.
        var current = await tables.WriteAndSignalAsync<string>(
            [DeliveryQueueStore.SignalName],
            $"""
            UPDATE push_message SET started = started WHERE id = @Id;
            DELETE FROM push_message_users
              WHERE message = @Id AND EXISTS (SELECT 1 FROM push_message WHERE {IsWaitingSql});
            INSERT INTO push_message_users (message, chunk, users)
              SELECT @Id, chunk, users FROM {tables.JsonRowsSql("@chunks", MessageStore.ChunkColumns)}
              WHERE EXISTS (SELECT 1 FROM push_message WHERE {IsWaitingSql});
            UPDATE push_message SET content = @content, search_key = @SearchKey, valid_to = @ValidTo, topic = @Topic,
              due = @Due, created = CASE WHEN created < @Due THEN created ELSE @Due - 1 END,
              user_id = @User, group_id = @Group, total = @Total, audience = @Audience,
              topic_name = (SELECT t.name FROM push_topic t WHERE t.id = @Audience),
              edited_at = @Created, edited_fingerprint = @fingerprint
              WHERE {IsWaitingSql};
            SELECT id FROM push_message
              WHERE id = @Id AND NOT stopped AND coalesce(edited_fingerprint, fingerprint) = @fingerprint
            """,
            new
            {
                message.Id,
                content = message.Content.ToArray(),
                message.SearchKey,
                message.ValidTo,
                message.Topic,
                message.Due,
                message.Created,
                message.User,
                message.Group,
                message.Total,
                message.Audience,
                fingerprint = message.Fingerprint.ToArray(),
                chunks = MessageStore.ToChunks(command.Users),
            },
            cancellationToken
        );
        return !current.IsEmpty;
    }
}
