using static Actors.Permits.PermitReminderSql;

namespace Actors.Permits;

/// <summary>Reads and queues the reminders that <see cref="DossierStore"/> plans, and stores their settings.</summary>
public sealed class PermitReminderStore(Tables tables)
{
    private const string IsEnabledSql = "EXISTS (SELECT 1 FROM permit_reminder_setting WHERE is_enabled)";

    private static readonly string s_isDueSql = $"{IsPlanned} AND r.day <= @today AND r.ends >= @today";
    private static readonly string s_selectQueuedSql =
        $"SELECT 1 FROM permit_reminder r WHERE r.key = @key AND r.mail_id = @mailId AND {IsQueued}";

    public async Task<PermitReminderSettings> ReadSettingsAsync(CancellationToken cancellationToken) =>
        await tables.FindAsync<PermitReminderSettings>(
            "SELECT is_enabled, instructions FROM permit_reminder_setting",
            parameters: null,
            cancellationToken
        ) ?? new(IsEnabled: false, Instructions: "");

    /// <summary>Saves the settings. Switching reminders off also stops those that wait in the mail queue.</summary>
    public async Task SaveSettingsAsync(PermitReminderSettings settings, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [PermitScheduler.SignalName],
            $"""
            INSERT INTO permit_reminder_setting (name, is_enabled, instructions)
              VALUES ('reminders', @IsEnabled, @instructions)
              ON CONFLICT (name) DO UPDATE SET is_enabled = excluded.is_enabled, instructions = excluded.instructions;
            {Postpone($"NOT {IsEnabledSql}")}
            """,
            new { settings.IsEnabled, instructions = settings.Instructions?.Trim() ?? "" },
            cancellationToken
        );

    public ValueTask<long> CountDueAsync(DateOnly today, CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            $"SELECT count(*) FROM permit_reminder r WHERE {s_isDueSql}",
            new { today = today.DayNumber },
            cancellationToken
        );

    /// <summary>Returns the reminder of each permit's last term, unless it is one that will not be sent.</summary>
    public async Task<Dictionary<string, PermitReminder>> FindCurrentAsync(
        IEnumerable<string> keys,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<ReminderRow>(
            $"""
            SELECT r.key, r.day, {CurrentState} AS state FROM permit_reminder r JOIN permit_case c ON c.key = r.key
            WHERE r.key IN {tables.JsonValuesSql("@keys")} AND r.ends >= c.starts
              AND (NOT {IsPlanned} OR (r.ends >= @today AND {IsEnabledSql}))
            ORDER BY r.ends DESC
            """,
            new { keys = ColumnTypes.ToJson(keys), today = today.DayNumber },
            cancellationToken
        );
        return rows.DistinctBy(row => row.Key).ToDictionary(row => row.Key, row => row.ToReminder());
    }

    /// <summary>Returns the reminders that were queued for a permit, oldest first.</summary>
    internal ValueTask<ImmutableArray<PermitReminder>> ListHistoryAsync(
        string key,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT r.key, r.day, {CurrentState} AS state FROM permit_reminder r
            WHERE r.key = @key AND NOT {IsPlanned} ORDER BY r.ends
            """,
            new { key },
            (ReminderRow row) => row.ToReminder(),
            cancellationToken
        );

    /// <summary>Returns the keys of the permits whose reminder is due, earliest end first.</summary>
    internal ValueTask<ImmutableArray<string>> ListDueAsync(
        DateOnly today,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            $"SELECT r.key FROM permit_reminder r WHERE {s_isDueSql} ORDER BY r.ends, r.key LIMIT @limit",
            new { today = today.DayNumber, limit },
            cancellationToken
        );

    /// <summary>Queues a reminder. Returns false if it is no longer due for this last day and address.</summary>
    internal async Task<bool> QueueAsync(
        Dossier permit,
        PreparedMail mail,
        DateOnly today,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var markQueued = new SqlStatement(
            $"""
            UPDATE permit_reminder AS r SET state = {(int)PermitReminderState.Queued}, mail_id = @Id, day = @today
              WHERE r.key = @Key AND r.ends = @ends AND r.address = @Email AND {s_isDueSql} AND {IsEnabledSql}
            """,
            new
            {
                permit.Key,
                permit.Email,
                ends = permit.Ends?.DayNumber,
                mail.Id,
                today = today.DayNumber,
            }
        );
        var isQueued = new SqlStatement(s_selectQueuedSql, new { key = permit.Key, mailId = mail.Id });
        var written = await tables.WriteAndSignalAsync(
            [MailQueue.SignalName],
            [markQueued, MailStatements.Enqueue(mail, now, isQueued)],
            cancellationToken
        );
        return written > 0;
    }

    /// <summary>Returns whether a reminder of the permit is waiting for this row of the mail queue.</summary>
    internal ValueTask<bool> IsQueuedAsync(string key, string mailId, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(s_selectQueuedSql, new { key, mailId }, cancellationToken);

    /// <summary>Records the outcome of queued emails, and stops those whose permit has expired meanwhile.</summary>
    internal async Task SettleAsync(DateOnly today, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            Settle("r.ends >= @today") + Postpone("r.ends < @today"),
            new { today = today.DayNumber },
            cancellationToken
        );

    private sealed record ReminderRow(string Key, int Day, PermitReminderState State)
    {
        public PermitReminder ToReminder() => new(State, DateOnly.FromDayNumber(Day));
    }
}
