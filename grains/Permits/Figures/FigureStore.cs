namespace Actors.Permits;

/// <summary>Reads what the figures count, and stores the totals that cannot be computed again.</summary>
public sealed class FigureStore(Tables tables)
{
    /// <summary>
    /// Leaves out the permits that staff have entered. <c>key LIKE '%-%'</c> says the same, but would make SQLite use
    /// an index that does not cover the query.
    /// </summary>
    private const string IsDossierSql = "key <> replace(key, '-', '')";

    private const string Columns = "measure, group_id, day, bucket, amount";
    private const string ColumnDefinitions =
        "measure smallint, group_id text, day integer, bucket integer, amount bigint";
    private const string OnConflictSql = "ON CONFLICT (measure, group_id, day, bucket) DO UPDATE SET amount =";
    private const string AddSql = $"{OnConflictSql} permit_total.amount + excluded.amount";

    /// <summary>Counts a check that is not logged in <c>permit_lookup</c>.</summary>
    public async Task CountCheckAsync(DateOnly day, CancellationToken cancellationToken) =>
        await tables.WriteAsync([CountCheck(day, onlyIf: new("SELECT 1"))], cancellationToken);

    /// <param name="onlyIf">A query that must find a row.</param>
    internal static SqlStatement CountCheck(DateOnly day, SqlStatement onlyIf) =>
        new(
            $"INSERT INTO permit_total ({Columns}) SELECT {(int)Measure.Checked}, '', @day, 0, 1 WHERE EXISTS @onlyIf {AddSql}",
            new { day = day.DayNumber, onlyIf }
        );

    /// <summary>Adds to the totals. No two of them may have the same row.</summary>
    /// <param name="onlyIf">A query that must find a row.</param>
    internal static SqlStatement Add(Tables tables, IReadOnlyList<FigureTotal> totals, SqlStatement onlyIf) =>
        totals.Count == 0 ? SqlStatement.None : Upsert(tables, totals, onlyIf, AddSql);

    /// <summary>Stores observations, each in place of an earlier one of its day.</summary>
    internal async Task ObserveAsync(IReadOnlyList<FigureTotal> totals, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            [Upsert(tables, totals, onlyIf: new("SELECT 1"), $"{OnConflictSql} excluded.amount")],
            cancellationToken
        );

    /// <summary>Returns the last observation of each department up to a day. It is empty before the first.</summary>
    internal async Task<Dictionary<string, long>> ReadObservedAsync(
        Measure measure,
        DateOnly day,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<FigureTotal>(
            $"""
            SELECT {Columns} FROM (
              SELECT measure, group_id, max(day) AS day FROM permit_total
              WHERE measure = @measure AND day <= @day GROUP BY measure, group_id) AS latest
            JOIN permit_total USING (measure, group_id, day)
            """,
            new { measure, day = day.DayNumber },
            cancellationToken
        );
        return rows.ToDictionary(row => row.GroupId, row => row.Amount);
    }

    /// <summary>Returns the dossiers that can count in a period that starts at <paramref name="since"/> or later.</summary>
    /// <param name="group">A department's ID, or null for all departments.</param>
    internal ValueTask<ImmutableArray<DossierTimes>> ListDossiersAsync(
        DateTimeOffset since,
        string? group,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<DossierTimes>(
            $"""
            SELECT group_id, state, coalesce(initiated_at, received_at) AS submitted_at, processed_at FROM permit_case
            WHERE {IsDossierSql} {(group is null ? "" : "AND group_id = @group")} AND (
              state < {(int)
                DossierState.Closed} OR processed_at >= @since OR coalesce(initiated_at, received_at) >= @since)
            """,
            new { since, group },
            cancellationToken
        );

    /// <summary>Returns when a real dossier last arrived or changed, or null if there is none.</summary>
    internal async Task<DateTimeOffset?> FindLastChangeAsync(CancellationToken cancellationToken)
    {
        var departments = await tables.ListAsync<LastChangeRow>(
            $"SELECT group_id, max(saved_at) AS saved_at FROM permit_case WHERE {IsDossierSql} GROUP BY group_id",
            parameters: null,
            cancellationToken
        );
        return departments.Where(row => !SampleIds.IsSample(row.GroupId)).Max(row => (DateTimeOffset?)row.SavedAt);
    }

    /// <summary>Returns when each permit that staff have entered or imported since a time was issued.</summary>
    internal ValueTask<ImmutableArray<DateTimeOffset>> ListIssuesAsync(
        DateTimeOffset since,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<DateTimeOffset>(
            "SELECT processed_at FROM permit_case WHERE group_id = @Id AND processed_at >= @since",
            new { ManualPermits.Group.Id, since },
            cancellationToken
        );

    /// <summary>Returns when each term that a permit still has was added to it, since a time.</summary>
    /// <param name="key">A permit's key, or null for all permits but the samples.</param>
    internal ValueTask<ImmutableArray<DateTimeOffset>> ListRenewalsAsync(
        DateTimeOffset since,
        string? key,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<DateTimeOffset>(
            $"""
            SELECT renewed_at FROM permit_earlier_term
            WHERE renewed_at >= @since AND key NOT LIKE @samples {(key is null ? "" : "AND key = @key")}
            """,
            new
            {
                since,
                key,
                samples = $"{ManualPermits.SampleKeyPrefix}%",
            },
            cancellationToken
        );

    /// <summary>Returns the stored totals from a day on, without the observations.</summary>
    internal async Task<List<FigureTotal>> ListTotalsAsync(DateOnly from, CancellationToken cancellationToken)
    {
        var totals = await tables.ListAsync<FigureTotal>(
            $"""
            SELECT {Columns} FROM permit_total
            WHERE day >= @from AND measure NOT IN ({(int)Measure.OpenAlerts}, {(int)Measure.Expiring})
            """,
            new { from = from.DayNumber },
            cancellationToken
        );
        var decisions = await tables.ListAsync(
            "SELECT group_id, month, state, amount FROM permit_removed_count WHERE month >= @from",
            new { from = from.DayNumber },
            (DecisionRow row) => row.ToTotal(),
            cancellationToken
        );
        return [.. totals, .. decisions];
    }

    private static SqlStatement Upsert(
        Tables tables,
        IReadOnlyList<FigureTotal> totals,
        SqlStatement onlyIf,
        string onConflict
    )
    {
        var rows = totals.Select(total => new
        {
            measure = (int)total.Measure,
            group_id = total.GroupId,
            day = total.Day,
            bucket = total.Bucket,
            amount = total.Amount,
        });
        return new(
            $"""
            INSERT INTO permit_total ({Columns})
            SELECT {Columns} FROM {tables.JsonRowsSql("@rows", ColumnDefinitions)} WHERE EXISTS @onlyIf {onConflict}
            """,
            new { rows = ColumnTypes.ToJson(rows), onlyIf }
        );
    }

    private sealed record LastChangeRow(string GroupId, DateTimeOffset SavedAt);

    private sealed record DecisionRow(string GroupId, int Month, DossierState State, int Amount)
    {
        public FigureTotal ToTotal() =>
            GroupId == ManualPermits.Group.Id
                ? new(Measure.Issued, GroupId, Month, Bucket: 0, Amount)
                : new(FigureRules.GetDecision(State), GroupId, Month, Bucket: 0, Amount);
    }
}
