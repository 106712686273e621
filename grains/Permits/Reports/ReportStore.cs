namespace Actors.Permits;

/// <summary>Stores the latest revision of each monthly report.</summary>
public sealed class ReportStore(Tables tables)
{
    private const string SelectSql = "SELECT report, revision, computed_at, mailed_at FROM permit_report";
    private const string KeyFilterSql = "month = @month AND group_id = @group";

    public ValueTask<StoredReport?> ReadAsync(string group, DateOnly month, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"{SelectSql} WHERE {KeyFilterSql}",
            new { group, month = month.DayNumber },
            (ReportRow row) => row.ToReport(),
            cancellationToken
        );

    /// <summary>Stores a new revision of a report, with optimistic concurrency.</summary>
    /// <returns>False if another revision was stored in the meantime. In that case nothing is written.</returns>
    internal async ValueTask<bool> WriteAsync(StoredReport report, CancellationToken cancellationToken)
    {
        const string InsertSql = """
            INSERT INTO permit_report (month, group_id, revision, computed_at, mailed_at, report)
            VALUES (@month, @group, @Revision, @ComputedAt, @MailedAt, @json) ON CONFLICT DO NOTHING
            """;
        const string UpdateSql = $"""
            UPDATE permit_report
            SET revision = @Revision, computed_at = @ComputedAt, mailed_at = @MailedAt, report = @json
            WHERE {KeyFilterSql} AND revision = @Revision - 1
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
    internal async ValueTask MarkMailedAsync(
        string group,
        DateOnly month,
        int revision,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"UPDATE permit_report SET mailed_at = coalesce(mailed_at, @at) WHERE {KeyFilterSql} AND revision = @revision",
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
            $"{SelectSql} WHERE month >= @from AND month <= @until ORDER BY month, group_id",
            new { from = from.DayNumber, until = until.DayNumber },
            (ReportRow row) => row.ToReport(),
            cancellationToken
        );

    private sealed record ReportRow(byte[] Report, int Revision, DateTimeOffset ComputedAt, DateTimeOffset? MailedAt)
    {
        public StoredReport ToReport() =>
            new(DossierCodec.Decode<MonthlyReport>(Report), Revision, ComputedAt, MailedAt);
    }
}
