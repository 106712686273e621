namespace Actors.Tallying.Attendees;

/// <summary>Stores the distinct visitors of finished periods.</summary>
public sealed class VisitorCountStore(Tables tables)
{
    private const string Columns = "first_day integer, last_day integer, added bigint, removed bigint, counts text";

    internal async Task<Dictionary<DayRange, StoredVisitors>> ListAsync(
        string campaign,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<CountRow>(
            $"SELECT {Tables.GetColumnNames(Columns)} FROM tally_visitor_count WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );
        return rows.ToDictionary(
            row => new DayRange(DateOnly.FromDayNumber(row.FirstDay), DateOnly.FromDayNumber(row.LastDay)),
            row => new StoredVisitors(ColumnTypes.FromJson<VisitorCounts>(row.Counts), row.Added, row.Removed)
        );
    }

    /// <summary>Stores counts, unless another process has stored ones that reflect the same or later arrivals.</summary>
    internal async Task SaveAsync(
        string campaign,
        IReadOnlyDictionary<DayRange, StoredVisitors> periods,
        CancellationToken cancellationToken
    )
    {
        var rows = periods.Select(pair => new CountRow(
            pair.Key.From.DayNumber,
            pair.Key.To.DayNumber,
            pair.Value.Added,
            pair.Value.Removed,
            ColumnTypes.ToJson(pair.Value.Counts)
        ));
        var save = new SqlStatement(
            $"""
            INSERT INTO tally_visitor_count (campaign, {Tables.GetColumnNames(Columns)})
            SELECT @campaign, item.* FROM {tables.JsonRowsSql("@rows", Columns)}
            WHERE NOT {CampaignLifecycleStore.IsDeletedSql("@campaign")}
            ON CONFLICT (campaign, first_day, last_day) DO UPDATE
            SET added = excluded.added, removed = excluded.removed, counts = excluded.counts
            WHERE tally_visitor_count.added + tally_visitor_count.removed < excluded.added + excluded.removed
            """,
            new { campaign, rows = ColumnTypes.ToJson(rows) }
        );
        await tables.WriteAsync([tables.Lock(AdvisoryLock.TallyLists), save], cancellationToken);
    }

    private sealed record CountRow(int FirstDay, int LastDay, long Added, long Removed, string Counts);
}

/// <param name="Added">The sum of <see cref="ArrivalTotal.Added"/> over the period, when it was counted.</param>
/// <param name="Removed">The same for <see cref="ArrivalTotal.Removed"/>.</param>
internal sealed record StoredVisitors(VisitorCounts Counts, long Added, long Removed);
