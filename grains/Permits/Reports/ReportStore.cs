namespace Actors.Permits;

/// <summary>Stores the latest revision of each monthly report, and reads the decisions that reports count.</summary>
public sealed class ReportStore(Tables tables, DossierQueries dossiers)
{
    private const string Columns = "report, revision, computed_at, mailed_at, notified_at, notified_revision";
    private const string SelectSql = $"SELECT {Columns} FROM permit_report";
    private const string KeyFilterSql = "month = @month AND group_id = @group";

    private static readonly TimeSpan s_maxZoneDifference = TimeSpan.FromDays(2);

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
            $"""
            UPDATE permit_report SET mailed_at = @at, notified_at = @at, notified_revision = revision
            WHERE {KeyFilterSql} AND revision = @revision AND mailed_at IS NULL
            """,
            new
            {
                group,
                month = month.DayNumber,
                revision,
                at,
            },
            cancellationToken
        );

    /// <summary>Records that a correction with the figures of a revision was emailed.</summary>
    internal async ValueTask MarkCorrectionMailedAsync(
        StoredReport report,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"UPDATE permit_report SET notified_at = @at, notified_revision = @Revision WHERE {KeyFilterSql}",
            new
            {
                group = report.Report.Group.Id,
                month = report.Report.Month.DayNumber,
                report.Revision,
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
    /// Returns a department's decisions of a month, ordered by time and key. The month's erased and expired dossiers
    /// follow, without their keys.
    /// </summary>
    /// <param name="from">The start of the month in today's time zone.</param>
    /// <param name="until">The end of the month in today's time zone, exclusive.</param>
    internal async Task<IReadOnlyList<ReportedDossier>> ListDecisionsAsync(
        ReportKey report,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken cancellationToken
    )
    {
        // A decision belongs to the day that the totals have for it, which another time zone may have set. Use a single
        // query, so that a dossier that is removed meanwhile is counted exactly once.
        var rows = await tables.ListAsync<DecisionRow>(
            $"""
            SELECT c.key, c.state, coalesce(c.nationality, '') AS nationality, 1 AS amount, c.processed_at,
              coalesce(c.state = {(int)DossierState.Closed} AND c.ends - c.starts + 1 >= @longDays, false) AS is_long
            FROM permit_case c
            WHERE c.processed_at >= @earliest AND c.processed_at < @latest AND c.group_id = @group AND coalesce(
              (SELECT min(f.day) FROM fact f WHERE f.source = '{FigureRules.SourcePrefix}' || c.key
                AND f.at = c.processed_at) BETWEEN @month AND @lastDay,
              c.processed_at >= @from AND c.processed_at < @until)
            UNION ALL SELECT '{ReportCategory.RemovedKey}', 0, dimension, amount, @latest, false FROM total
            WHERE measure = '{PermitMeasures.Removed}' AND day = @month
              AND substr(dimension, 1, length(@prefix)) = @prefix
            """,
            new
            {
                group = report.Group,
                prefix = report.Group + PermitMeasures.Separator,
                month = report.Month.DayNumber,
                lastDay = FigurePeriod.OfMonth(report.Month).To.DayNumber,
                longDays = RemovedDecision.LongPermitDays,
                from,
                until,
                earliest = from - s_maxZoneDifference,
                latest = until + s_maxZoneDifference,
            },
            cancellationToken
        );
        return
        [
            .. rows.OrderBy(row => row.ProcessedAt)
                .ThenBy(row => row.Key, StringComparer.Ordinal)
                .SelectMany(row => Enumerable.Repeat(row.ToDossier(), (int)row.Amount)),
        ];
    }

    /// <summary>Returns the departments that have dossiers, manual permits, or totals of removed ones.</summary>
    public async Task<IReadOnlyList<DossierGroup>> ListDepartmentsAsync(CancellationToken cancellationToken)
    {
        var counts = await dossiers.CountByGroupAndStateAsync(cancellationToken);
        var others = await tables.ListAsync<DossierGroup>(
            $"""
            SELECT counted.dimension AS id, coalesce(named.name, '') AS label
            FROM (
              SELECT DISTINCT CASE WHEN dimension LIKE '{PermitMeasures.KindPrefix}%' THEN @Id ELSE dimension END AS dimension
              FROM total WHERE amount <> 0 AND measure IN (
                '{PermitMeasures.Submitted}', '{PermitMeasures.ByMonthOnly}', '{PermitMeasures.Issued}')) AS counted
            LEFT JOIN total_name named
              ON named.kind = '{PermitMeasures.Departments}' AND named.dimension = counted.dimension
            UNION ALL SELECT group_id, group_label
            FROM (SELECT group_id, group_label FROM permit_case WHERE group_id = @Id LIMIT 1) AS entered
            """,
            new { ManualPermits.Group.Id },
            cancellationToken
        );
        return [.. counts.Select(count => count.Group).Concat(others).DistinctBy(group => group.Id)];
    }

    /// <summary>Deletes a department's reports.</summary>
    public async Task DeleteDepartmentAsync(string group, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM permit_report WHERE group_id = @group", new { group }, cancellationToken);

    /// <summary>Returns the earliest month in which an erased or expired dossier was decided, or null.</summary>
    internal async ValueTask<DateOnly?> FindEarliestRemovedMonthAsync(CancellationToken cancellationToken)
    {
        const string Sql = $"SELECT min(day) FROM total WHERE measure = '{PermitMeasures.Removed}'";
        var month = await tables.FindAsync<int?>(Sql, parameters: null, cancellationToken);
        return month is { } day ? DateOnly.FromDayNumber(day) : null;
    }

    private sealed record KeyRow(int Month, string GroupId);

    private sealed record ContentRow(int Month, string GroupId, byte[] Report);

    /// <param name="Nationality">For removed dossiers, the dimension of their total.</param>
    private sealed record DecisionRow(
        string Key,
        DossierState State,
        string Nationality,
        long Amount,
        DateTimeOffset ProcessedAt,
        bool IsLong
    )
    {
        public ReportedDossier ToDossier() =>
            Key is ReportCategory.RemovedKey
                ? RemovedDecision.Parse(Nationality)
                : new(Key, State, IsLong, Nationality);
    }

    private sealed record ReportRow(
        byte[] Report,
        int Revision,
        DateTimeOffset ComputedAt,
        DateTimeOffset? MailedAt,
        DateTimeOffset? NotifiedAt,
        int? NotifiedRevision
    )
    {
        public StoredReport ToReport() =>
            new(DossierCodec.Decode<MonthlyReport>(Report), Revision, ComputedAt, MailedAt)
            {
                NotifiedAt = NotifiedAt,
                NotifiedRevision = NotifiedRevision,
            };
    }
}
