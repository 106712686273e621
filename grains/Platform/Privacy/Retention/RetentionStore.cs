using Actors.Operations;

namespace Actors.Privacy;

/// <summary>Stores the chosen retention periods and the configured periods.</summary>
public sealed class RetentionStore(Tables tables, TimeProvider time)
{
    /// <summary>Saves periods atomically.</summary>
    /// <param name="days">The periods by rule name. Null restores the default.</param>
    public async Task SavePeriodsAsync(IReadOnlyDictionary<string, int?> days, CancellationToken cancellationToken)
    {
        var items = tables.JsonRowsSql("@items", "rule text, days integer");
        await tables.WriteAsync(
            $"""
            DELETE FROM retention_period WHERE rule IN (SELECT item.rule FROM {items} WHERE item.days IS NULL);
            INSERT INTO retention_period (rule, days)
            SELECT item.rule, item.days FROM {items} WHERE item.days IS NOT NULL ORDER BY item.rule
            ON CONFLICT (rule) DO UPDATE SET days = excluded.days
            """,
            new { items = ColumnTypes.ToJson(days.Select(period => new { Rule = period.Key, Days = period.Value })) },
            cancellationToken
        );
    }

    internal async Task<Dictionary<string, TimeSpan>> ReadPeriodsAsync(CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<PeriodRow>(
            "SELECT rule, days FROM retention_period",
            parameters: null,
            cancellationToken
        );
        return rows.ToDictionary(row => row.Rule, row => TimeSpan.FromDays(row.Days));
    }

    internal async Task SaveReportAsync(string process, RetentionReport report, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO retention_setting (process, role, periods, reported_at) VALUES (@process, @role, @periods, @now)
            ON CONFLICT (process) DO UPDATE
            SET role = excluded.role, periods = excluded.periods, reported_at = excluded.reported_at
            """,
            new
            {
                process,
                role = (short)report.Role,
                periods = ColumnTypes.ToJson(report.Periods),
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    internal async Task DeleteReportsAsync(
        ProcessRole role,
        DateTimeOffset before,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            "DELETE FROM retention_setting WHERE role = @role AND reported_at < @before",
            new { role = (short)role, before },
            cancellationToken
        );

    internal ValueTask<ImmutableArray<RetentionReport>> ListReportsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            "SELECT role, periods FROM retention_setting",
            parameters: null,
            (ReportRow row) =>
                new RetentionReport(row.Role, ColumnTypes.FromJson<Dictionary<string, TimeSpan>>(row.Periods)),
            cancellationToken
        );

    private sealed record PeriodRow(string Rule, int Days);

    private sealed record ReportRow(ProcessRole Role, string Periods);
}

/// <summary>The retention periods in the configuration of one process.</summary>
/// <param name="Periods">The explicitly configured periods, by rule name.</param>
internal sealed record RetentionReport(ProcessRole Role, IReadOnlyDictionary<string, TimeSpan> Periods);
