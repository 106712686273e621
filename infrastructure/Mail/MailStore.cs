namespace Actors.Mail;

/// <summary>Stores the rows of the mail outbox. A row whose id already exists is not added again.</summary>
public class MailStore(Tables tables)
{
    private const string Columns = "id, payload, tries, next_attempt_at, state, last_error";

    /// <summary>Queues an email. Returns false if a row with this id already exists, in any state.</summary>
    public virtual async ValueTask<bool> EnqueueAsync(
        string id,
        byte[] payload,
        DateTimeOffset dueAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            INSERT INTO mail (id, state, tries, next_attempt_at, payload) VALUES (@id, 1, 0, @dueAt, @payload)
            ON CONFLICT (id) DO NOTHING
            """,
            new
            {
                id,
                payload,
                dueAt,
            },
            cancellationToken
        ) == 1;

    /// <summary>
    /// Reserves a batch of due emails for sending, earliest first, and increments their attempt counts. If an email is
    /// not marked as sent or failed by <paramref name="until"/>, it becomes due again.
    /// </summary>
    /// <remarks>The UPDATE rechecks that each row is due, so two processes never claim the same email.</remarks>
    public async ValueTask<ImmutableArray<QueuedMail>> ClaimDueAsync(
        DateTimeOffset now,
        DateTimeOffset until,
        int limit,
        CancellationToken cancellationToken
    )
    {
        const string Due = "state = 1 AND next_attempt_at <= @now";
        var ids = await tables.ListAsync<string>(
            $"SELECT id FROM mail WHERE {Due} ORDER BY next_attempt_at, id LIMIT @limit",
            new { now, limit },
            cancellationToken
        );
        if (ids.IsEmpty)
        {
            return [];
        }

        var claimed = await tables.WriteAsync<QueuedMail>(
            $"""
            UPDATE mail SET tries = tries + 1, next_attempt_at = @until
            WHERE id IN {tables.JsonValuesSql("@ids")} AND {Due} RETURNING {Columns}
            """,
            new
            {
                now,
                until,
                ids = JsonSerializer.Serialize(ids),
            },
            cancellationToken
        );
        return [.. claimed.OrderBy(mail => ids.IndexOf(mail.Id))];
    }

    /// <summary>
    /// Marks an email as sent. If an earlier attempt reports a failure afterwards, that failure is ignored.
    /// </summary>
    public async ValueTask MarkSentAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE mail SET state = 2, last_error = NULL WHERE id = @id AND state <> 2",
            new { id },
            cancellationToken
        );

    /// <summary>Records a failed attempt.</summary>
    /// <param name="retryAt">When to retry, or null to fail the email permanently.</param>
    public async ValueTask MarkFailedAsync(
        string id,
        string reason,
        DateTimeOffset? retryAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            UPDATE mail SET state = @state, last_error = @reason,
              next_attempt_at = coalesce(CAST(@retryAt AS bigint), next_attempt_at)
            WHERE id = @id AND state <> 2
            """,
            new
            {
                id,
                reason,
                retryAt,
                state = retryAt is null ? MailState.Failed : MailState.Queued,
            },
            cancellationToken
        );

    public ValueTask<QueuedMail?> ReadAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<QueuedMail>($"SELECT {Columns} FROM mail WHERE id = @id", new { id }, cancellationToken);

    /// <summary>Returns when the next email is due, or null if the queue is empty.</summary>
    public ValueTask<DateTimeOffset?> GetNextDueTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT min(next_attempt_at) FROM mail WHERE state = 1",
            parameters: null,
            cancellationToken
        );

    /// <summary>
    /// Deletes up to <paramref name="limit"/> sent or failed emails whose last attempt was scheduled earlier than
    /// <paramref name="before"/>.
    /// </summary>
    /// <returns>The number of rows deleted.</returns>
    public ValueTask<int> DeleteFinishedAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            """
            DELETE FROM mail WHERE id IN (
              SELECT id FROM mail WHERE state <> 1 AND next_attempt_at < @before LIMIT @limit)
            """,
            new { before, limit },
            cancellationToken
        );
}
