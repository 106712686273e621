using static Actors.ExpiryReminderTable;

namespace Actors.Permits;

/// <summary>Reads the reminders that <see cref="DossierStore"/> plans. All permits share one setting.</summary>
public sealed class PermitReminderStore(Tables tables)
    : ExpiryReminderStore(tables, Table, scope: "reminders", keyPrefix: "")
{
    internal static ExpiryReminderTable Table { get; } =
        new("permit_reminder", "permit_reminder_setting", mailIdPrefix: "permit-reminder-");

    protected override string[] SettingSignals => [PermitScheduler.SignalName];

    /// <summary>Returns the reminder of each permit's last term, unless it is one that will not be sent.</summary>
    public async Task<Dictionary<string, ExpiryReminder>> FindCurrentAsync(
        IEnumerable<string> keys,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var rows = await Tables.ListAsync<ReminderRow>(
            $"""
            SELECT r.key, r.day, {CurrentState} AS state FROM permit_reminder r JOIN permit_case c ON c.key = r.key
            WHERE r.key IN {Tables.JsonValuesSql("@keys")} AND r.ends >= c.starts
              AND (NOT {IsPlanned}
                OR (r.ends >= @today AND EXISTS (SELECT 1 FROM permit_reminder_setting WHERE is_enabled)))
            ORDER BY r.ends DESC
            """,
            new { keys = ColumnTypes.ToJson(keys), today = today.DayNumber },
            cancellationToken
        );
        return rows.DistinctBy(row => row.Key).ToDictionary(row => row.Key, row => row.ToReminder());
    }

    private sealed record ReminderRow(string Key, int Day, ExpiryReminderState State)
    {
        public ExpiryReminder ToReminder() => new(State, DateOnly.FromDayNumber(Day));
    }
}
