using static Actors.ExpiryReminderTable;

namespace Actors;

/// <summary>Reads and queues the reminders that share one setting, and stores that setting.</summary>
/// <param name="scope">The name of the setting.</param>
/// <param name="keyPrefix">How the keys of the setting's records start.</param>
public class ExpiryReminderStore(Tables tables, ExpiryReminderTable table, string scope, string keyPrefix)
{
    private const string IsInScopeSql = "r.key >= @keyPrefix AND r.key < @keysEnd";
    private const int PlansPerWrite = 100;

    private static readonly string s_isDueSql = $"{IsPlanned} AND r.day <= @today AND r.ends >= @today";

    internal ExpiryReminderTable Reminders => table;

    protected Tables Tables => tables;

    /// <summary>The signals that announce a change of the setting.</summary>
    protected virtual string[] SettingSignals => [];

    private string KeysEnd => $"{keyPrefix}\U0010FFFF";

    private string IsEnabledSql => $"EXISTS (SELECT 1 FROM {table.SettingsName} WHERE name = @scope AND is_enabled)";

    private string FromQueuedSql => $"FROM {table.Name} r WHERE r.key = @key AND r.mail_id = @mailId AND {IsQueued}";

    public async Task<ExpiryReminderSettings> ReadSettingsAsync(CancellationToken cancellationToken) =>
        await tables.FindAsync<ExpiryReminderSettings>(
            $"SELECT is_enabled, instructions FROM {table.SettingsName} WHERE name = @scope",
            new { scope },
            cancellationToken
        ) ?? new(IsEnabled: false, Instructions: "");

    /// <summary>Saves the settings. Switching reminders off also stops those that wait in the mail queue.</summary>
    public async Task SaveSettingsAsync(ExpiryReminderSettings settings, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            SettingSignals,
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.PermitsAndReminders)}
            INSERT INTO {table.SettingsName} (name, is_enabled, instructions) VALUES (@scope, @IsEnabled, @instructions)
              ON CONFLICT (name) DO UPDATE SET is_enabled = excluded.is_enabled, instructions = excluded.instructions;
            {table.Postpone($"{IsInScopeSql} AND NOT {IsEnabledSql}")}
            """,
            new
            {
                scope,
                keyPrefix,
                keysEnd = KeysEnd,
                settings.IsEnabled,
                instructions = settings.Instructions?.Trim() ?? "",
            },
            cancellationToken
        );

    /// <summary>Counts the planned reminders that are due.</summary>
    public ValueTask<long> CountDueAsync(DateOnly today, CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            $"SELECT count(*) FROM {table.Name} r WHERE {s_isDueSql} AND {IsInScopeSql}",
            GetParameters(today),
            cancellationToken
        );

    /// <summary>Returns the reminders that were queued for a record, oldest first.</summary>
    public ValueTask<ImmutableArray<ExpiryReminder>> ListHistoryAsync(
        string key,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT r.day, {CurrentState} AS state FROM {table.Name} r
            WHERE r.key = @key AND NOT {IsPlanned} ORDER BY r.ends
            """,
            new { key },
            (HistoryRow row) => new ExpiryReminder(row.State, DateOnly.FromDayNumber(row.Day)),
            cancellationToken
        );

    /// <summary>Returns the reminders that <see cref="ExpiryReminderTable.Plan"/> would leave planned.</summary>
    public async Task<List<DueReminder>> ListUnsentAsync(
        IReadOnlyList<DueReminder> reminders,
        CancellationToken cancellationToken
    )
    {
        var rows = reminders.Select(reminder => new
        {
            record_key = reminder.Key,
            last_day = reminder.LastDay.DayNumber,
            due_day = reminder.DueDay.DayNumber,
            recipient = reminder.Address,
        });
        var rowsSql = tables.JsonRowsSql("@rows", "record_key text, last_day integer, due_day integer, recipient text");
        var reminded = await tables.ListAsync<string>(
            $"""
            SELECT item.record_key FROM {rowsSql} WHERE EXISTS (
              SELECT 1 FROM {table.Name} r
              WHERE r.key = item.record_key AND r.ends >= item.due_day AND NOT {IsPlanned}
                AND ({CurrentState} = {(int)ExpiryReminderState.Sent}
                  OR (r.ends = item.last_day AND r.address = item.recipient)))
            """,
            new { rows = ColumnTypes.ToJson(rows) },
            cancellationToken
        );
        return [.. reminders.ExceptBy(reminded, reminder => reminder.Key, StringComparer.Ordinal)];
    }

    /// <summary>Replaces all planned reminders. It is for records that do not plan theirs when they change.</summary>
    public async Task ReplacePlansAsync(IReadOnlyList<DueReminder> reminders, CancellationToken cancellationToken)
    {
        await tables.WriteAsync(
            $"DELETE FROM {table.Name} AS r WHERE {IsPlanned} AND {IsInScopeSql}",
            new { keyPrefix, keysEnd = KeysEnd },
            cancellationToken
        );
        var sql = table.DropOutdated(tables, guard: "TRUE") + table.Plan(tables, guard: "TRUE");
        foreach (var batch in (await ListUnsentAsync(reminders, cancellationToken)).Chunk(PlansPerWrite))
        {
            var rows = batch.Select(reminder => new
            {
                reminder.Key,
                Ends = reminder.LastDay.DayNumber,
                Day = reminder.DueDay.DayNumber,
                reminder.Address,
            });
            await tables.WriteAsync(sql, new { rows = ColumnTypes.ToJson(rows) }, cancellationToken);
        }
    }

    /// <summary>Records the outcome of queued emails, and stops those whose record has expired meanwhile.</summary>
    public async Task SettleAsync(DateOnly today, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            tables.AdvisoryLockSql(AdvisoryLock.PermitsAndReminders)
                + table.Settle($"r.ends >= @today AND {IsInScopeSql}")
                + table.Postpone($"r.ends < @today AND {IsInScopeSql}"),
            GetParameters(today),
            cancellationToken
        );

    /// <summary>Returns the keys of the records whose reminder is due, earliest end first.</summary>
    internal ValueTask<ImmutableArray<string>> ListDueAsync(
        DateOnly today,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            $"SELECT r.key FROM {table.Name} r WHERE {s_isDueSql} AND {IsInScopeSql} ORDER BY r.ends, r.key LIMIT {limit}",
            GetParameters(today),
            cancellationToken
        );

    /// <summary>Queues a reminder. Returns false if it is no longer due for this last day and address.</summary>
    internal async Task<bool> QueueAsync(
        string key,
        ExpiryNotice notice,
        PreparedMail mail,
        DateOnly today,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var markQueued = new SqlStatement(
            $"""
            UPDATE {table.Name} AS r SET state = {(int)ExpiryReminderState.Queued}, mail_id = @Id, day = @today
              WHERE r.key = @key AND r.ends = @ends AND r.address = @Address AND {s_isDueSql} AND {IsEnabledSql}
            """,
            new
            {
                scope,
                key,
                notice.Address,
                ends = notice.LastDay.DayNumber,
                mail.Id,
                today = today.DayNumber,
            }
        );
        var isQueued = new SqlStatement($"SELECT 1 {FromQueuedSql}", new { key, mailId = mail.Id });
        var written = await tables.WriteAndSignalAsync(
            [MailQueue.SignalName],
            [markQueued, MailStatements.Enqueue(mail, now, isQueued)],
            cancellationToken
        );
        return written > 0;
    }

    /// <summary>Returns the reminder of a record that is waiting for this row of the mail queue, or null.</summary>
    internal ValueTask<DueReminder?> FindQueuedAsync(string key, string mailId, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT r.ends, r.day, r.address {FromQueuedSql}",
            new { key, mailId },
            (QueuedRow row) =>
                new DueReminder(key, DateOnly.FromDayNumber(row.Ends), DateOnly.FromDayNumber(row.Day), row.Address),
            cancellationToken
        );

    /// <summary>Dates a queued reminder to its latest attempt, which can be days later after an outage.</summary>
    internal async Task SetDayAsync(string key, string mailId, DateOnly day, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"UPDATE {table.Name} AS r SET day = @day WHERE r.key = @key AND r.mail_id = @mailId AND {IsQueued}",
            new
            {
                key,
                mailId,
                day = day.DayNumber,
            },
            cancellationToken
        );

    internal async Task DropAsync(string key, string mailId, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            table.Drop("r.key = @key AND r.mail_id = @mailId"),
            new { key, mailId },
            cancellationToken
        );

    private object GetParameters(DateOnly today) =>
        new
        {
            keyPrefix,
            keysEnd = KeysEnd,
            today = today.DayNumber,
        };

    private sealed record HistoryRow(int Day, ExpiryReminderState State);

    private sealed record QueuedRow(int Ends, int Day, string Address);
}
