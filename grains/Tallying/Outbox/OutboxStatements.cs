namespace Actors.Tallying.Outbox;

/// <summary>The statements that keep the outbox in step with the mail queue, and that delete from it.</summary>
/// <remarks>
/// Run them after taking <see cref="AdvisoryLock.TallyOutbox"/>. The parameter <c>rowIds</c> is a query for IDs of the
/// outbox, and <c>mailIds</c> one for IDs of the mail queue.
/// </remarks>
internal static class OutboxStatements
{
    private const string IsUnqueuedSql = "NOT EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail)";

    /// <summary>Returns the query for a list of rows.</summary>
    public static SqlStatement SelectRows(Tables tables, IEnumerable<long> ids) =>
        new(
            $"SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted bigint")}",
            new { ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })) }
        );

    /// <summary>Returns the query for the emails of some rows.</summary>
    public static SqlStatement SelectMails(SqlStatement rowIds) =>
        new("SELECT mail FROM tally_outbox WHERE id IN @rowIds", new { rowIds });

    /// <summary>Records that a campaign's ticket emails have changed, for their cached counts.</summary>
    public static SqlStatement MarkRevised(string campaign, DateTimeOffset now) =>
        MarkRevised(new SqlStatement("SELECT @campaign", new { campaign }), now);

    /// <summary>Records the same for the campaigns that a query selects.</summary>
    public static SqlStatement MarkRevised(SqlStatement campaigns, DateTimeOffset now) =>
        new(
            "UPDATE tally_letter SET revision = revision + 1, revised_at = @now WHERE campaign IN @campaigns",
            new { campaigns, now }
        );

    /// <summary>Copies the state of some emails from the queue to their rows.</summary>
    public static SqlStatement CopyState(SqlStatement mailIds) =>
        new(
            $"""
            UPDATE tally_outbox AS m SET state = q.state, error = q.last_error,
              sent_times = CASE WHEN q.state = {(int)MailState.Sent} THEN m.times ELSE m.sent_times END
            FROM mail q WHERE q.id = m.mail AND {OutboxSql.IsQueued} AND m.mail IN @mailIds
            """,
            new { mailIds }
        );

    /// <summary>Deletes emails from the queue, and requests the rows of the unfinished ones again.</summary>
    public static SqlStatement[] Recall(SqlStatement mailIds) =>
        [
            CopyState(mailIds),
            MailStatements.Delete(mailIds),
            new(
                $"""
                UPDATE tally_outbox AS m SET state = {(int)OutboxState.Requested}, error = NULL
                WHERE {OutboxSql.IsQueued} AND m.mail IN @mailIds AND {IsUnqueuedSql}
                """,
                new { mailIds }
            ),
        ];

    /// <summary>Cancels the rows that are not in the queue. A ticket that was sent earlier counts as sent.</summary>
    /// <remarks>The statement returns the IDs of those rows.</remarks>
    public static SqlStatement CancelUnqueued(SqlStatement rowIds) =>
        new(
            $"""
            UPDATE tally_outbox AS m
            SET state = CASE WHEN m.sent_times IS NULL THEN {(int)OutboxState.Cancelled} ELSE {(int)
                OutboxState.Sent} END,
              times = m.sent_times, error = NULL
            WHERE m.id IN @rowIds AND {IsUnqueuedSql} RETURNING id
            """,
            new { rowIds }
        );

    /// <summary>Deletes rows with their emails. The other tickets of a queued email get a new one.</summary>
    public static SqlStatement[] Delete(SqlStatement rowIds) =>
        [.. Recall(SelectMails(rowIds)), new("DELETE FROM tally_outbox WHERE id IN @rowIds", new { rowIds })];

    public static SqlStatement StopMessages(string campaign) =>
        new(
            $"UPDATE tally_message SET state = {(int)MessageState.Stopped} WHERE campaign = @campaign",
            new { campaign }
        );

    /// <summary>Deletes a campaign's messages that have no recipient left, unless they are being prepared.</summary>
    public static SqlStatement DeleteEmptyMessages(string campaign) =>
        new(
            $"""
            DELETE FROM tally_message AS l WHERE campaign = @campaign AND state <> {(int)MessageState.Preparing}
              AND NOT EXISTS (SELECT 1 FROM tally_outbox m WHERE m.message = l.id)
            """,
            new { campaign }
        );
}
