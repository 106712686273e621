namespace Actors.Permits;

/// <summary>Stores the latest revision of each monthly report, and reads the decisions that reports count.</summary>
public sealed class ReportStore(Tables tables, DossierStore dossiers)
{
    /// <summary>
    /// Whether a row of <c>permit_case</c> is an accepted permit of "over three months". That is 91 days or more,
    /// counting the first and last day. The value comes from work-in-france.
    /// </summary>
    internal static readonly string IsLongPermitSql =
        $"coalesce(state = {(int)DossierState.Closed} AND ends - starts + 1 >= 91, false)";

    private const string Columns = "report, revision, computed_at, mailed_at";
    private const string SelectSql = $"SELECT {Columns} FROM permit_report";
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

    /// <summary>Replaces the content of a revision. Returns false if a newer revision is stored.</summary>
    internal async ValueTask<bool> ReplaceContentAsync(StoredReport report, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"UPDATE permit_report SET report = @json WHERE {KeyFilterSql} AND revision = @Revision",
            new
            {
                month = report.Report.Month.DayNumber,
                group = report.Report.Group.Id,
                report.Revision,
                json = DossierCodec.Encode(report.Report),
            },
            cancellationToken
        ) == 1;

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

    /// <summary>Returns a page of the reports for a range of months, inclusive, by month and department.</summary>
    /// <param name="group">A department's ID, or null for all departments.</param>
    public Task<ListPage<StoredReport>> SearchAsync(
        DateOnly from,
        DateOnly until,
        string? group,
        PageQuery query,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync(
            new(Columns, "permit_report", "month, group_id")
            {
                Where = "month >= @from AND month <= @until" + (group is null ? "" : " AND group_id = @group"),
            },
            query.ToListQuery(),
            new
            {
                from = from.DayNumber,
                until = until.DayNumber,
                group = ColumnText.Truncate(group ?? ""),
            },
            (ReportRow row) => row.ToReport(),
            cancellationToken
        );

    /// <summary>Returns the department and month of every stored report.</summary>
    internal ValueTask<ImmutableArray<ReportKey>> ListKeysAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            "SELECT month, group_id FROM permit_report ORDER BY month, group_id",
            parameters: null,
            (KeyRow row) => new ReportKey(row.GroupId, DateOnly.FromDayNumber(row.Month)),
            cancellationToken
        );

    /// <summary>Reads all reports. A report that cannot be decoded is skipped.</summary>
    internal IAsyncEnumerable<MonthlyReport> ReadAllAsync(CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<ContentRow>(last =>
                tables.ListAsync<ContentRow>(
                    """
                    SELECT month, group_id, report FROM permit_report
                    WHERE (month, group_id) > (@month, @group) ORDER BY month, group_id LIMIT 100
                    """,
                    new { month = last?.Month ?? -1, group = last?.GroupId ?? "" },
                    cancellationToken
                )
            )
            .SelectMany(page => page.Select(row => DossierCodec.DecodeOrNull<MonthlyReport>(row.Report)))
            .OfType<MonthlyReport>();

    /// <summary>
    /// Returns a department's decisions from <paramref name="from"/> (inclusive) to <paramref name="until"/>
    /// (exclusive), ordered by time and key. The month's erased and expired dossiers follow, without their keys.
    /// </summary>
    internal async Task<IReadOnlyList<ReportedDossier>> ListDecisionsAsync(
        ReportKey report,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken cancellationToken
    )
    {
        // Use a single query, so that a dossier that is removed meanwhile is counted exactly once.
        var rows = await tables.ListAsync<DecisionRow>(
            $"""
            SELECT key, state, {IsLongPermitSql} AS is_long, coalesce(nationality, '') AS nationality, 1 AS amount,
              processed_at
            FROM permit_case WHERE processed_at >= @from AND processed_at < @until AND group_id = @group
            UNION ALL SELECT '{ReportCategory.RemovedKey}', state, is_long, nationality, amount, @until
            FROM permit_removed_count WHERE {KeyFilterSql}
            """,
            new
            {
                group = report.Group,
                month = report.Month.DayNumber,
                from,
                until,
            },
            cancellationToken
        );
        return
        [
            .. rows.OrderBy(row => row.ProcessedAt)
                .ThenBy(row => row.Key, StringComparer.Ordinal)
                .SelectMany(row =>
                    Enumerable.Repeat(new ReportedDossier(row.Key, row.State, row.IsLong, row.Nationality), row.Amount)
                ),
        ];
    }

    /// <summary>Returns the departments that have dossiers, manual permits, or counts of removed ones.</summary>
    public async Task<IReadOnlyList<DossierGroup>> ListDepartmentsAsync(CancellationToken cancellationToken)
    {
        var counts = await dossiers.CountByGroupAndStateAsync(cancellationToken);
        var others = await tables.ListAsync<DossierGroup>(
            $"""
            SELECT group_id AS id, max(group_label) AS label FROM permit_removed_count GROUP BY group_id
            UNION ALL SELECT group_id, group_label
            FROM (SELECT group_id, group_label FROM permit_case WHERE group_id = @Id LIMIT 1) AS entered
            UNION ALL SELECT DISTINCT group_id, '' FROM permit_total WHERE measure = {(int)Measure.Submitted}
            """,
            new { ManualPermits.Group.Id },
            cancellationToken
        );
        return [.. counts.Select(count => count.Group).Concat(others).DistinctBy(group => group.Id)];
    }

    /// <summary>Deletes a department's reports and its stored totals.</summary>
    public async Task DeleteDepartmentAsync(string group, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            DELETE FROM permit_report WHERE group_id = @group;
            DELETE FROM permit_removed_count WHERE group_id = @group;
            DELETE FROM permit_total WHERE group_id = @group
            """,
            new { group },
            cancellationToken
        );

    /// <summary>Returns the earliest month in which an erased or expired dossier was decided, or null.</summary>
    internal async ValueTask<DateOnly?> FindEarliestRemovedMonthAsync(CancellationToken cancellationToken)
    {
        const string Sql = "SELECT min(month) FROM permit_removed_count";
        var month = await tables.FindAsync<int?>(Sql, parameters: null, cancellationToken);
        return month is { } day ? DateOnly.FromDayNumber(day) : null;
    }

    private sealed record KeyRow(int Month, string GroupId);

    private sealed record ContentRow(int Month, string GroupId, byte[] Report);

    private sealed record DecisionRow(
        string Key,
        DossierState State,
        bool IsLong,
        string Nationality,
        int Amount,
        DateTimeOffset ProcessedAt
    );

    private sealed record ReportRow(byte[] Report, int Revision, DateTimeOffset ComputedAt, DateTimeOffset? MailedAt)
    {
        public StoredReport ToReport() =>
            new(DossierCodec.Decode<MonthlyReport>(Report), Revision, ComputedAt, MailedAt);
    }
}
