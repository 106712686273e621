namespace Actors.Mail;

/// <summary>The statements with which another owner changes the mail queue in its own transaction.</summary>
/// <remarks>A parameter named <c>ids</c> is a query whose one column has the IDs of rows of the queue.</remarks>
public static class MailStatements
{
    private static readonly SqlStatement s_always = new("SELECT 1");

    /// <summary>
    /// Queues a row, unless its ID exists in any state or was erased. Publish <see cref="MailQueue.SignalName"/> with
    /// the write.
    /// </summary>
    /// <param name="condition">A query that must find a row for the email to be queued, or null.</param>
    public static SqlStatement Enqueue(PreparedMail mail, DateTimeOffset dueAt, SqlStatement? condition = null) =>
        new(
            $"""
            INSERT INTO mail (id, state, tries, next_attempt_at, payload, expires_at, mailing)
            SELECT @Id, {(int)MailState.Queued}, 0, @dueAt, @Payload, CAST(@ExpiresAt AS bigint), @Mailing
            WHERE NOT EXISTS (SELECT 1 FROM mail WHERE id = @tombstone) AND EXISTS @condition
            ON CONFLICT (id) DO NOTHING
            """,
            new
            {
                mail.Id,
                mail.Payload,
                dueAt,
                mail.ExpiresAt,
                mail.Mailing,
                tombstone = MailStore.GetTombstoneId(mail.Id),
                condition = condition ?? s_always,
            }
        );

    /// <summary>Takes rows out of their mailing, so that they are sent as if a person were waiting.</summary>
    public static SqlStatement Expedite(SqlStatement ids) =>
        new("UPDATE mail SET mailing = '' WHERE id IN @ids", new { ids });

    /// <summary>Deletes the rows that are neither finished nor in their first attempt.</summary>
    public static SqlStatement Cancel(SqlStatement ids) =>
        new(
            $"""
            DELETE FROM mail
            WHERE id IN @ids AND state = {(int)MailState.Queued} AND (tries = 0 OR last_error IS NOT NULL)
            """,
            new { ids }
        );

    /// <summary>Deletes rows in any state. It leaves no tombstone, so the caller must not queue them again.</summary>
    public static SqlStatement Delete(SqlStatement ids) => new("DELETE FROM mail WHERE id IN @ids", new { ids });

    /// <summary>Deletes the rows whose IDs start with a prefix, in the same way.</summary>
    /// <param name="state">The only state to delete, or null for all.</param>
    /// <param name="limit">The most rows to delete.</param>
    public static SqlStatement DeleteByPrefix(string prefix, MailState? state = null, int limit = int.MaxValue) =>
        new(
            $"""
            DELETE FROM mail WHERE id IN (
              SELECT id FROM mail WHERE id >= @prefix AND id < @last
                AND state = coalesce(CAST(@state AS integer), state) LIMIT @limit)
            """,
            new
            {
                prefix,
                last = prefix + MailStore.LastCharacter,
                state = (int?)state,
                limit,
            }
        );
}
