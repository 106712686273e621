using System.Data.Common;
using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>Stores the latest revision of each monthly report.</summary>
internal sealed class ReportStore(Tables tables)
{
    private const string Columns = "SELECT report, revision, computed_at, mailed_at FROM permit_report";
    private const string KeyFilter = "month = @month AND group_id = @group";

    public ValueTask<StoredReport?> ReadAsync(string group, DateOnly month, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"{Columns} WHERE {KeyFilter}",
            new { group, month = month.DayNumber },
            Read,
            cancellationToken
        );

    /// <summary>Stores a revision in place of the previous one, with optimistic concurrency.</summary>
    /// <returns>False if the stored revision is not the previous one. In that case nothing is written.</returns>
    public async ValueTask<bool> WriteAsync(StoredReport report, CancellationToken cancellationToken)
    {
        const string InsertSql = """
            INSERT INTO permit_report (month, group_id, revision, computed_at, mailed_at, report)
            VALUES (@month, @group, @Revision, @ComputedAt, @MailedAt, @json) ON CONFLICT DO NOTHING
            """;
        const string UpdateSql = $"""
            UPDATE permit_report
            SET revision = @Revision, computed_at = @ComputedAt, mailed_at = @MailedAt, report = @json
            WHERE {KeyFilter} AND revision = @Revision - 1
            """;
        var rowCount = await tables.WriteAsync(
            report.Revision == 1 ? InsertSql : UpdateSql,
            new
            {
                month = report.Report.Month.DayNumber,
                group = report.Report.Group.Id,
                report.Revision,
                report.ComputedAt,
                report.MailedAt,
                json = DossierCodec.Encode(report.Report),
            },
            cancellationToken
        );
        return rowCount == 1;
    }

    /// <summary>Records that a revision was emailed. Does nothing if a newer revision is stored.</summary>
    public async ValueTask MarkMailedAsync(
        string group,
        DateOnly month,
        int revision,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"UPDATE permit_report SET mailed_at = coalesce(mailed_at, @at) WHERE {KeyFilter} AND revision = @revision",
            new
            {
                group,
                month = month.DayNumber,
                revision,
                at,
            },
            cancellationToken
        );

    public ValueTask<ImmutableArray<StoredReport>> ListAsync(
        DateOnly from,
        DateOnly until,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"{Columns} WHERE month >= @from AND month <= @until ORDER BY month, group_id",
            new { from = from.DayNumber, until = until.DayNumber },
            Read,
            cancellationToken
        );

    private static StoredReport Read(DbDataReader row) =>
        new(DossierCodec.Decode<MonthlyReport>(row.Bytes(0)), row.GetInt32(1), row.Time(2), row.TimeOrNull(3));
}

/// <summary>Stores the run history of scheduled jobs.</summary>
internal sealed class RunStore(Tables tables)
{
    /// <summary>Inserts or updates a run.</summary>
    public async ValueTask WriteAsync(ScheduleRun run, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO permit_run (id, schedule, started, ended, done, error)
            VALUES (@Id, @Schedule, @Started, @Ended, @Done, @Error)
            ON CONFLICT (id) DO UPDATE SET schedule = excluded.schedule, started = excluded.started,
              ended = excluded.ended, done = excluded.done, error = excluded.error
            """,
            run,
            cancellationToken
        );

    /// <summary>Returns the latest runs of a schedule, newest first.</summary>
    public ValueTask<ImmutableArray<ScheduleRun>> ListAsync(
        string schedule,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            """
            SELECT id, schedule, started, ended, done, error FROM permit_run
            WHERE schedule = @schedule ORDER BY started DESC LIMIT @limit
            """,
            new { schedule, limit },
            row => new ScheduleRun(
                row.Uuid(0),
                row.GetString(1),
                row.Time(2),
                row.TimeOrNull(3),
                row.GetInt64(4),
                row.TextOrNull(5)
            ),
            cancellationToken
        );

    /// <summary>
    /// Deletes up to <paramref name="limit"/> runs that started before a time, and returns the number deleted.
    /// </summary>
    public ValueTask<int> DeleteAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            "DELETE FROM permit_run WHERE id IN (SELECT id FROM permit_run WHERE started < @before LIMIT @limit)",
            new { before, limit },
            cancellationToken
        );
}

/// <summary>A stored revision of a monthly report.</summary>
/// <param name="Revision">Starts at 1 and increases each time the content changes.</param>
/// <param name="MailedAt">When this revision was emailed, or null.</param>
internal sealed record StoredReport(
    MonthlyReport Report,
    int Revision,
    DateTimeOffset ComputedAt,
    DateTimeOffset? MailedAt
);

/// <summary>One run of a scheduled job.</summary>
/// <param name="Ended">When the run ended, or null while it is in progress.</param>
/// <param name="Done">The number of items that the run changed or sent.</param>
/// <param name="Error">An error message for staff, at most 1,000 characters, or null if the run did not fail.</param>
internal sealed record ScheduleRun(
    Guid Id,
    [property: JsonIgnore] string Schedule,
    DateTimeOffset Started,
    DateTimeOffset? Ended,
    long Done,
    string? Error
);
