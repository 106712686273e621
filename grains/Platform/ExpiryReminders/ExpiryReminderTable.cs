namespace Actors;

/// <summary>
/// The tables in which a module keeps its reminders, and the SQL that changes them. The module owns the tables, so that
/// it can change a reminder in the transaction of its record.
/// </summary>
/// <remarks>
/// In a condition, <c>r</c> is the reminder's row. <see cref="ExpiryReminderSender"/> recalls a waiting email to which
/// no reminder refers any more.
/// </remarks>
/// <param name="name">
/// The table with the columns <c>key</c>, <c>ends</c>, <c>day</c>, <c>state</c>, <c>address</c> and <c>mail_id</c>.
/// </param>
/// <param name="settingsName">The table with the columns <c>name</c>, <c>is_enabled</c> and <c>instructions</c>.</param>
/// <param name="mailIdPrefix">How the IDs of the emails start. It must end in <c>-reminder-</c>.</param>
public sealed class ExpiryReminderTable(string name, string settingsName, string mailIdPrefix)
{
    private const string PlanColumns = "key text, ends integer, day integer, address text";

    /// <summary>The addition keeps SQLite on the primary key. By the state, it would read every record's reminder.</summary>
    private const string UnindexedState = "r.state + 0";

    /// <summary>A reminder's row learns only later that its email was sent, so a restore also reads the queue.</summary>
    private static readonly ComparedTable s_sentMails = new("mail", "id")
    {
        Filter = $"state = {(int)MailState.Sent} AND id LIKE '%-reminder-%'",
    };

    public static string IsPlanned { get; } = $"r.state = {(int)ExpiryReminderState.Planned}";

    internal static string IsQueued { get; } = $"r.state = {(int)ExpiryReminderState.Queued}";

    /// <summary>The state according to the mail queue, which deletes an email that has waited too long.</summary>
    public static string CurrentState { get; } =
        $"""
            CASE WHEN {IsQueued}
              THEN coalesce((SELECT q.state FROM mail q WHERE q.id = r.mail_id), {(int)ExpiryReminderState.Failed})
              ELSE r.state END
            """;

    internal string Name => name;

    internal string SettingsName => settingsName;

    private static string IsSent => $"r.state = {(int)ExpiryReminderState.Sent}";

    /// <summary>Returns the start of the IDs of a record's emails.</summary>
    public string GetMailIdPrefix(string key) => $"{mailIdPrefix}{key}/";

    /// <summary>Returns the key of the record that an email reminds of, or null for any other email.</summary>
    public string? FindKey(string mailId)
    {
        var end = mailId.LastIndexOf('/');
        var isReminder = end > mailIdPrefix.Length && mailId.StartsWith(mailIdPrefix, StringComparison.Ordinal);
        return isReminder ? mailId[mailIdPrefix.Length..end] : null;
    }

    /// <summary>Plans the reminders in <c>@rows</c>, which have a key, a last day, a due day and an address.</summary>
    /// <param name="guard">A condition for the row <c>item</c>.</param>
    /// <remarks>
    /// The address is empty if no reminder is wanted. Correcting the last day causes no second email, unless the
    /// reminder then falls after the former last day.
    /// </remarks>
    public string Plan(Tables tables, string guard) =>
        $"""
            INSERT INTO {name} (key, ends, day, state, address)
              SELECT item.key, item.ends, item.day, {(int)ExpiryReminderState.Planned}, item.address
              FROM {tables.JsonRowsSql("@rows", PlanColumns)} WHERE item.address <> '' AND {guard}
                AND NOT EXISTS (SELECT 1 FROM {name} r WHERE r.key = item.key AND r.ends >= item.day)
              ON CONFLICT DO NOTHING;
            """;

    /// <summary>Drops the unsent reminders that differ from those which <see cref="Plan"/> is about to plan.</summary>
    /// <param name="guard">A condition for the row <c>item</c>.</param>
    public string DropOutdated(Tables tables, string guard) =>
        Drop(
            $"""
            (r.key, r.ends) IN (
              SELECT o.key, o.ends FROM {tables.JsonRowsSql("@rows", PlanColumns)} CROSS JOIN {name} o
              WHERE o.key = item.key AND (o.ends <> item.ends OR o.address <> item.address) AND {guard})
            """
        );

    /// <summary>Deletes reminders that have not been sent. The condition must name their keys.</summary>
    /// <remarks>The first statement waits for a transaction that is queuing the reminder.</remarks>
    public string Drop(string condition) =>
        $"""
            DELETE FROM {name} AS r WHERE {UnindexedState} = {(int)ExpiryReminderState.Planned} AND {condition};
            {Settle(condition, UnindexedState)}
            DELETE FROM {name} AS r WHERE NOT {IsSent} AND {condition};
            """;

    /// <summary>Creates the withdrawal that keeps a restore from sending a reminder for the second time.</summary>
    /// <param name="isKnownSql">The condition that the backup has the record whose key is <c>later.key</c>.</param>
    public RestoreKind CreateRestoreKind(string kindName, LocalizableText label, string isKnownSql) =>
        new(kindName, label, [new(name, "key, ends", "day, state, mail_id"), s_sentMails], async comparison =>
        {
            const int Sent = (int)ExpiryReminderState.Sent;
            var count = await comparison.ExecuteAsync(
                $"""
                INSERT OR REPLACE INTO main.{name} (key, ends, day, state)
                SELECT later.key, later.ends, later.day, {Sent} FROM replaced.{name} later
                WHERE (later.state = {Sent} OR later.mail_id IN (SELECT id FROM replaced.mail)) AND {isKnownSql}
                  AND NOT EXISTS (
                    SELECT 1 FROM main.{name} r
                    WHERE r.key = later.key AND r.ends = later.ends AND {CurrentState} = {Sent})
                """
            );

            // The holder may have been reminded of a last day that was corrected after the backup.
            await comparison.ExecuteAsync(
                $"""
                DELETE FROM main.{name} AS r WHERE {IsPlanned} AND EXISTS (
                  SELECT 1 FROM main.{name} sent WHERE sent.key = r.key AND sent.state = {Sent} AND sent.ends >= r.day)
                """
            );
            return count;
        });

    /// <summary>Plans the reminders again whose emails are still waiting.</summary>
    internal string Postpone(string condition) =>
        $"""
            {Settle(condition)}
            UPDATE {name} AS r SET state = {(int)ExpiryReminderState.Planned}, mail_id = NULL
              WHERE {IsQueued} AND {condition};
            """;

    /// <summary>Copies the outcome of emails, which the queue keeps only for a while.</summary>
    internal string Settle(string condition, string state = "r.state") =>
        $"""
            UPDATE {name} AS r SET state = {CurrentState}
              WHERE {state} = {(int)ExpiryReminderState.Queued} AND {condition};
            UPDATE {name} AS r SET address = NULL, mail_id = NULL
              WHERE {state} = {(int)ExpiryReminderState.Sent} AND r.address IS NOT NULL AND {condition};
            """;
}
