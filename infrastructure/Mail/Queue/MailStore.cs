namespace Actors.Mail;

/// <summary>Stores the rows of the mail outbox. A row whose id already exists is not added again.</summary>
/// <remarks>Other owners change the table only through <see cref="MailStatements"/>.</remarks>
public class MailStore(Tables tables, IEnumerable<IMailFailureRecorder> failureRecorders, TimeProvider time)
{
    private const string Columns = "id, payload, tries, next_attempt_at, state, last_error, mailing, faults";

    /// <summary>The last Unicode character. Appended to a prefix, it gives the end of the prefix's range.</summary>
    internal const string LastCharacter = "\U0010FFFF";

    /// <summary>
    /// The state of a tombstone, which keeps an erased email from being queued again. Its id is a hash of the email's
    /// id without the recipient, whose address a guess could otherwise confirm. Tombstones expire like sent emails.
    /// </summary>
    internal const int TombstoneState = 4;

    /// <summary>Queues an email. Returns false if a row with this id exists, in any state, or was erased.</summary>
    public virtual async ValueTask<bool> EnqueueAsync(
        PreparedMail mail,
        DateTimeOffset dueAt,
        CancellationToken cancellationToken
    ) => await tables.WriteAsync([MailStatements.Enqueue(mail, dueAt)], cancellationToken) == 1;

    /// <summary>Deletes rows that have not been sent. Unlike an erasure, it lets their IDs be queued again.</summary>
    public async Task RecallAsync(IReadOnlyCollection<string> ids, CancellationToken cancellationToken) =>
        await tables.WriteAsync([DeleteQueued(ids)], cancellationToken);

    /// <summary>Makes the emails due whose next attempt was planned while the clock was ahead.</summary>
    public async Task WakeMisdatedAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE mail SET next_attempt_at = @now
            WHERE state = {(int)MailState.Queued} AND next_attempt_at > @horizon
            """,
            new { now, horizon = now + MailRetry.Horizon },
            cancellationToken
        );

    /// <summary>
    /// Reserves a batch of due emails for sending, earliest first, and increments their attempt counts. If an email is
    /// not marked as sent or failed by <paramref name="until"/>, it becomes due again. Emails that expire go first,
    /// then the other awaited ones, and then those of the mailing whose turn follows <paramref name="lastMailing"/>.
    /// </summary>
    /// <param name="lastMailing">The mailing that had the last turn, or null to claim no email of a mailing.</param>
    /// <remarks>The UPDATE rechecks that each row is due, so two processes never claim the same email.</remarks>
    public async ValueTask<ImmutableArray<QueuedMail>> ClaimDueAsync(
        DateTimeOffset now,
        DateTimeOffset until,
        int limit,
        string? lastMailing,
        CancellationToken cancellationToken
    )
    {
        var due = $"state = {(int)MailState.Queued} AND next_attempt_at <= @now";
        var mailingLanes = lastMailing is null
            ? ""
            : $"""
                UNION ALL {SelectLane(2, "mailing > @lastMailing")}
                UNION ALL {SelectLane(3, "mailing > '' AND mailing <= @lastMailing")}
                """;

        // SQLite plans a statement again whenever its LIMIT is bound, and this one runs for each email.
        var ids = await tables.ListAsync<string>(
            $"""
            SELECT id FROM (
              SELECT * FROM (SELECT 0 AS lane, '' AS mailing, expires_at AS turn, id FROM mail
                WHERE {due} AND expires_at IS NOT NULL ORDER BY expires_at, id LIMIT {limit}) AS expiring
              UNION ALL {SelectLane(1, "mailing = ''")}
              {mailingLanes}) AS due
            ORDER BY lane, mailing, turn, id LIMIT {limit}
            """,
            new { now, lastMailing },
            cancellationToken
        );
        if (ids.IsEmpty)
        {
            return [];
        }

        var claimed = await tables.WriteAsync<QueuedMail>(
            $"""
            UPDATE mail SET tries = tries + 1, next_attempt_at = @until, is_held = FALSE
            WHERE id IN {tables.JsonValuesSql("@ids")} AND {due} RETURNING {Columns}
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

        string SelectLane(int lane, string condition) =>
            $"""
                SELECT * FROM (SELECT {lane} AS lane, mailing, next_attempt_at AS turn, id FROM mail
                  WHERE {due} AND expires_at IS NULL AND {condition}
                  ORDER BY mailing, next_attempt_at, id LIMIT {limit}) AS lane{lane}
                """;
    }

    public async ValueTask RenewClaimAsync(string id, DateTimeOffset until, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"UPDATE mail SET next_attempt_at = @until WHERE id = @id AND state = {(int)MailState.Queued}",
            new { id, until },
            cancellationToken
        );

    /// <summary>Gives up a claim without using an attempt, and wakes the other processes.</summary>
    public async ValueTask ReleaseAsync(string id, DateTimeOffset now, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [MailQueue.SignalName],
            $"""
            UPDATE mail SET tries = tries - 1, next_attempt_at = @now
            WHERE id = @id AND state = {(int)MailState.Queued}
            """,
            new { id, now },
            cancellationToken
        );

    /// <summary>Stores the counts, the error and the next attempt of an email that met a fault.</summary>
    public async ValueTask HoldAsync(QueuedMail mail, DateTimeOffset now, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE mail SET tries = @Tries, faults = @Faults, next_attempt_at = @NextAttemptAt, last_error = @LastError,
              is_held = TRUE, held_since = coalesce(held_since, @now)
            WHERE id = @Id AND state = {(int)MailState.Queued}
            """,
            new
            {
                mail.Id,
                mail.Tries,
                mail.Faults,
                mail.NextAttemptAt,
                mail.LastError,
                now,
            },
            cancellationToken
        );

    /// <summary>Makes the held emails due that have used at most <paramref name="maxTries"/> attempts.</summary>
    public async ValueTask WakeHeldAsync(DateTimeOffset now, int maxTries, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE mail SET next_attempt_at = @now
            WHERE state = {(int)MailState.Queued} AND next_attempt_at > @now AND is_held AND tries <= @maxTries
            """,
            new { now, maxTries },
            cancellationToken
        );

    /// <summary>
    /// Marks an email as sent now, and drops its content. If an earlier attempt reports a failure afterwards, that
    /// failure is ignored.
    /// </summary>
    public async ValueTask MarkSentAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE mail SET state = {(int)MailState.Sent}, last_error = NULL, payload = @empty, next_attempt_at = @now
            WHERE id = @id AND state <> {(int)MailState.Sent}
            """,
            new
            {
                id,
                empty = Array.Empty<byte>(),
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>Records a failed attempt.</summary>
    /// <param name="retryAt">When to retry, or null to fail the email permanently and drop its content.</param>
    public async ValueTask MarkFailedAsync(
        string id,
        string reason,
        DateTimeOffset? retryAt,
        CancellationToken cancellationToken
    )
    {
        var outcome = retryAt is null
            ? $"state = {(int)MailState.Failed}, payload = @empty, next_attempt_at = @now"
            : "next_attempt_at = @retryAt";
        var update = new SqlStatement(
            $"UPDATE mail SET last_error = @reason, {outcome} WHERE id = @id AND state = {(int)MailState.Queued}",
            new
            {
                id,
                reason,
                retryAt = retryAt.GetValueOrDefault(),
                empty = Array.Empty<byte>(),
                now = time.GetUtcNow(),
            }
        );
        var records = retryAt is null ? RecordFailure(id) : [];
        await tables.WriteAsync([.. records, update], cancellationToken);
    }

    /// <summary>Returns whether emails with this id prefix were attempted, and the latest of them all failed.</summary>
    public async ValueTask<bool> AreLatestFailingAsync(string prefix, int limit, CancellationToken cancellationToken)
    {
        var states = await tables.ListAsync<MailKey>(
            $"""
            SELECT id, state FROM mail WHERE id >= @prefix AND id < @last
              AND (state = {(int)MailState.Sent} OR last_error IS NOT NULL)
            ORDER BY next_attempt_at DESC LIMIT @limit
            """,
            new
            {
                prefix,
                last = prefix + LastCharacter,
                limit,
            },
            cancellationToken
        );
        return !states.IsEmpty && states.All(row => row.State != MailState.Sent);
    }

    public ValueTask<QueuedMail?> ReadAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<QueuedMail>($"SELECT {Columns} FROM mail WHERE id = @id", new { id }, cancellationToken);

    /// <summary>Returns when the next email is due, or null if the queue is empty.</summary>
    public ValueTask<DateTimeOffset?> GetNextDueTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            $"SELECT min(next_attempt_at) FROM mail WHERE state = {(int)MailState.Queued}",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns when the next email is due that is not part of a mailing, or null if there is none.</summary>
    internal ValueTask<DateTimeOffset?> GetNextAwaitedTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            $"""
            SELECT min(due_at) FROM (
              SELECT min(next_attempt_at) AS due_at FROM mail
              WHERE state = {(int)MailState.Queued} AND expires_at IS NULL AND mailing = ''
              UNION ALL SELECT min(next_attempt_at) FROM mail
              WHERE state = {(int)MailState.Queued} AND expires_at IS NOT NULL) AS lanes
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>
    /// Deletes up to <paramref name="limit"/> sent or failed emails whose last attempt ended earlier than
    /// <paramref name="before"/>.
    /// </summary>
    /// <returns>The number of rows deleted.</returns>
    public ValueTask<int> DeleteFinishedAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            $"""
            DELETE FROM mail WHERE id IN (
              SELECT id FROM mail WHERE state <> {(int)MailState.Queued} AND next_attempt_at < @before LIMIT @limit)
            """,
            new { before, limit },
            cancellationToken
        );

    /// <summary>
    /// Deletes up to <paramref name="limit"/> emails that have been due since before <paramref name="before"/>. This
    /// happens while no mail server is set, or while sending is paused.
    /// </summary>
    /// <returns>The number of rows deleted.</returns>
    public async ValueTask<int> DeleteUnsentAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken)
    {
        var ids = await tables.ListAsync<string>(
            $"""
            SELECT id FROM mail
            WHERE state = {(int)MailState.Queued} AND coalesce(held_since, next_attempt_at) < @before LIMIT @limit
            """,
            new { before, limit },
            cancellationToken
        );
        if (!ids.IsEmpty)
        {
            await tables.WriteAsync([.. ids.SelectMany(RecordFailure), DeleteQueued(ids)], cancellationToken);
        }

        return ids.Length;
    }

    /// <summary>Deletes up to <paramref name="limit"/> expired emails, whether or not they were sent.</summary>
    /// <returns>The number of rows deleted.</returns>
    public ValueTask<int> DeleteExpiredAsync(DateTimeOffset now, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            $"""
            DELETE FROM mail WHERE id IN (
              SELECT id FROM mail WHERE state < {TombstoneState} AND expires_at < @now LIMIT @limit)
            """,
            new { now, limit },
            cancellationToken
        );

    internal static string GetTombstoneId(string id) => $"erased-{TextHash.ToHex(id.Split('>')[0])}";

    private SqlStatement DeleteQueued(IReadOnlyCollection<string> ids) =>
        new(
            $"DELETE FROM mail WHERE id IN {tables.JsonValuesSql("@ids")} AND state = {(int)MailState.Queued}",
            new { ids = ColumnTypes.ToJson(ids) }
        );

    /// <summary>Returns the statements that tell a row's owner of its failure. Run them while it is still queued.</summary>
    private IEnumerable<SqlStatement> RecordFailure(string id)
    {
        var isQueued = new SqlStatement(
            $"SELECT 1 FROM mail WHERE id = @id AND state = {(int)MailState.Queued}",
            new { id }
        );
        return failureRecorders.Select(recorder => recorder.Record(id.Split('>')[0], isQueued));
    }

    private sealed record MailKey(string Id, MailState State);
}
