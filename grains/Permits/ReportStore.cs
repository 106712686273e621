using System.Data.Common;
using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>Monthly reports, each in its newest revision.</summary>
internal sealed class ReportStore(Tables tables)
{
    private const string Columns = "SELECT report, revision, computed_at, mailed_at FROM permit_report";
    private const string Which = "month = @month AND group_id = @group";

    public ValueTask<StoredReport?> ReadAsync(string group, DateOnly month, CancellationToken cancellationToken) =>
        tables.FindAsync($"{Columns} WHERE {Which}", new { group, month = month.DayNumber }, Read, cancellationToken);

    /// <summary>Puts a revision in the place of the one before.</summary>
    /// <returns>False when the stored revision is not the one before: then nothing was written.</returns>
    public async ValueTask<bool> WriteAsync(StoredReport report, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            report.Revision == 1
                ? "INSERT INTO permit_report (month, group_id, revision, computed_at, mailed_at, report) VALUES (@month, @group, @Revision, @ComputedAt, @MailedAt, @json) ON CONFLICT DO NOTHING"
                : $"UPDATE permit_report SET revision = @Revision, computed_at = @ComputedAt, mailed_at = @MailedAt, report = @json WHERE {Which} AND revision = @Revision - 1",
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
        ) == 1;

    /// <summary>Notes that a revision was mailed; without effect when there is a newer one.</summary>
    public async ValueTask MarkMailedAsync(
        string group,
        DateOnly month,
        int revision,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"UPDATE permit_report SET mailed_at = coalesce(mailed_at, @at) WHERE {Which} AND revision = @revision",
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

/// <summary>What schedules did.</summary>
internal sealed class RunStore(Tables tables)
{
    /// <summary>Writes a run, in place of what was known of it.</summary>
    public async ValueTask WriteAsync(ScheduleRun run, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO permit_run (id, schedule, started, ended, done, error) VALUES (@Id, @Schedule, @Started, @Ended, @Done, @Error)
            ON CONFLICT (id) DO UPDATE SET schedule = excluded.schedule, started = excluded.started, ended = excluded.ended, done = excluded.done, error = excluded.error
            """,
            run,
            cancellationToken
        );

    /// <summary>Runs of a schedule, the latest first.</summary>
    public ValueTask<ImmutableArray<ScheduleRun>> ListAsync(
        string schedule,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            "SELECT id, schedule, started, ended, done, error FROM permit_run WHERE schedule = @schedule ORDER BY started DESC LIMIT @limit",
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

    /// <summary>Deletes runs that began before a time, at most <paramref name="limit"/>; how many.</summary>
    public ValueTask<int> DeleteAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            "DELETE FROM permit_run WHERE id IN (SELECT id FROM permit_run WHERE started < @before LIMIT @limit)",
            new { before, limit },
            cancellationToken
        );
}

/// <param name="Revision">1 for the first, and one more for each that says something else.</param>
/// <param name="MailedAt">When this revision was mailed, or null.</param>
internal sealed record StoredReport(
    MonthlyReport Report,
    int Revision,
    DateTimeOffset ComputedAt,
    DateTimeOffset? MailedAt
);

/// <param name="Error">What went wrong, in words for the staff, at most 1,000 characters; null when nothing.</param>
internal sealed record ScheduleRun(
    Guid Id,
    [property: JsonIgnore] string Schedule,
    DateTimeOffset Started,
    DateTimeOffset? Ended,
    long Done,
    string? Error
);
