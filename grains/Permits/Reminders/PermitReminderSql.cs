namespace Actors.Permits;

/// <summary>
/// The statements that change reminders in the transaction of their permit. <see cref="PermitReminders"/> recalls a
/// waiting email to which no reminder refers any more.
/// </summary>
/// <remarks>In a condition, <c>r</c> is the row of <c>permit_reminder</c>.</remarks>
internal static class PermitReminderSql
{
    public static readonly string IsPlanned = $"r.state = {(int)PermitReminderState.Planned}";
    public static readonly string IsQueued = $"r.state = {(int)PermitReminderState.Queued}";

    /// <summary>The state according to the mail queue, which deletes an email that has waited too long.</summary>
    public static readonly string CurrentState = $"""
        CASE WHEN {IsQueued}
          THEN coalesce((SELECT q.state FROM mail q WHERE q.id = r.mail_id), {(int)PermitReminderState.Failed})
          ELSE r.state END
        """;

    private static readonly string s_isSent = $"r.state = {(int)PermitReminderState.Sent}";

    /// <summary>Plans the reminder of the permit <c>@key</c>, and drops any other that has not been sent.</summary>
    /// <remarks>
    /// It reads <c>@ends</c>, <c>@reminderDay</c> and <c>@reminderAddress</c>, which is empty if no reminder is wanted.
    /// Correcting the last day causes no second email, unless the reminder then falls after the former last day.
    /// </remarks>
    public static string Plan(string guard) =>
        $"""
            {Drop($"r.key = @key AND (r.ends <> @ends OR r.address <> @reminderAddress) AND {guard}")}
            INSERT INTO permit_reminder (key, ends, day, state, address)
              SELECT @key, @ends, @reminderDay, {(int)PermitReminderState.Planned}, @reminderAddress
              WHERE @reminderAddress <> '' AND {guard}
                AND NOT EXISTS (SELECT 1 FROM permit_reminder r WHERE r.key = @key AND r.ends >= @reminderDay);
            """;

    /// <summary>Deletes reminders that have not been sent.</summary>
    /// <remarks>The first statement waits for a transaction that is queuing the reminder.</remarks>
    public static string Drop(string condition) =>
        $"""
            DELETE FROM permit_reminder AS r WHERE {IsPlanned} AND {condition};
            {Settle(condition)}
            DELETE FROM permit_reminder AS r WHERE NOT {s_isSent} AND {condition};
            """;

    /// <summary>Plans the reminders again whose emails are still waiting.</summary>
    public static string Postpone(string condition) =>
        $"""
            {Settle(condition)}
            UPDATE permit_reminder AS r SET state = {(int)PermitReminderState.Planned}, mail_id = NULL
              WHERE {IsQueued} AND {condition};
            """;

    /// <summary>Copies the outcome of emails, which the queue keeps only for a while.</summary>
    public static string Settle(string condition) =>
        $"""
            UPDATE permit_reminder AS r SET state = {CurrentState} WHERE {IsQueued} AND {condition};
            UPDATE permit_reminder AS r SET address = NULL, mail_id = NULL
              WHERE {s_isSent} AND r.address IS NOT NULL AND {condition};
            """;
}
