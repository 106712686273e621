namespace Actors.Notifications;

/// <summary>Adds the messages to everyone to the list of a user whom Actors did not know when they were sent.</summary>
/// <remarks>A portal does not register its users, so the fan-out cannot reach one who has never been here.</remarks>
internal sealed class EveryoneInbox(Tables tables, NotificationStore notifications, TimeProvider time)
{
    /// <summary>Adds the valid messages that the user lacks, without pushes. Call it before reading the list.</summary>
    public async Task CatchUpAsync(string user, CancellationToken cancellationToken)
    {
        if (SampleIds.IsSample(user) || ReservedUserIds.IsReserved(user))
        {
            return;
        }

        var missed = await tables.ListAsync<MissedRow>(
            """
            SELECT m.id, m.due, m.valid_to FROM push_message m
            WHERE m.audience IS NOT NULL AND m.audience = @everyone AND m.due <= @now
              AND m.done AND NOT m.stopped AND NOT m.withdrawn AND (m.valid_to IS NULL OR m.valid_to > @now)
              AND NOT EXISTS (SELECT 1 FROM notification n WHERE n.message = m.id AND n.user_id = @user)
            """,
            new
            {
                user,
                everyone = SendMessage.Everyone,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
        await Task.WhenAll(missed.Select(message => AddAsync(user, message, cancellationToken)));
    }

    private async Task AddAsync(string user, MissedRow message, CancellationToken cancellationToken)
    {
        var id = NotificationIds.ForRecipient(message.Id, user);
        if (
            await notifications.AddAsync(new(user, id, message.Id, message.Due, message.ValidTo), [], cancellationToken)
        )
        {
            await tables.WriteAsync(
                "UPDATE push_message SET told = told + 1 WHERE id = @Id",
                new { message.Id },
                cancellationToken
            );
        }
    }

    private sealed record MissedRow(string Id, DateTimeOffset Due, DateTimeOffset? ValidTo);
}
