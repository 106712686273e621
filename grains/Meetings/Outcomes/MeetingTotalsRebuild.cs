namespace Actors.Meetings;

/// <summary>
/// Counts the stored meetings that are over, and marks the days from which some may have been deleted.
/// </summary>
internal static class MeetingTotalsRebuild
{
    private const int PageSize = 2_000;

    public static Rebuild Rebuild { get; } = new("meeting-totals", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        await ExcludeSamplesAsync(tables);
        var pages = KeysetPaging.ReadAsync<OccurrenceRow>(async last =>
            await tables.ListAsync<OccurrenceRow>(
                """
                SELECT meeting, number, starts, server, counted_outcome FROM meeting_occurrence
                WHERE (meeting, number) > (@meeting, @number) ORDER BY meeting, number LIMIT @PageSize
                """,
                new
                {
                    meeting = last?.Meeting ?? "",
                    number = last?.Number ?? 0,
                    PageSize,
                }
            )
        );
        await foreach (var page in pages)
        {
            var facts = page.Select(row =>
                MeetingTotals.GetFacts(
                    row.Meeting,
                    row.Number,
                    row.Starts,
                    row.Server,
                    (MeetingOutcome?)row.CountedOutcome
                )
            );
            await tables.ExecuteAsync(tables.Totals.Set([.. facts]));
        }

        var lastErasure = await FindTimeAsync(
            tables,
            $"SELECT max(erased_at) FROM erasure WHERE kind = '{MeetingDataHandler.KindName}'"
        );
        if (new[] { lastErasure, await FindLastCutoffAsync(tables) }.Max() is { } lastLoss)
        {
            var day = tables.Totals.GetDay(lastLoss);
            await tables.ExecuteAsync(
                Totals.MarkIncomplete(MeetingsGrainModule.Product.Name, day),
                Totals.MarkIncomplete(MeetingTotals.ListSubject, day)
            );
        }
    }

    private static async Task ExcludeSamplesAsync(RebuildTables tables)
    {
        var slugs = await tables.ListAsync<string>("SELECT DISTINCT slug FROM meeting", new { });
        foreach (var slug in slugs.Where(SampleIds.IsSample))
        {
            await tables.ExecuteAsync(
                """
                UPDATE meeting_occurrence SET counted_outcome = NULL
                WHERE meeting IN (SELECT id FROM meeting WHERE slug = @slug)
                """,
                new { slug }
            );
        }
    }

    /// <summary>Returns up to when retention has deleted meetings, or null if none can have been that old.</summary>
    private static async Task<DateTimeOffset?> FindLastCutoffAsync(RebuildTables tables)
    {
        var rule = MeetingRetention.Meetings;
        var days = await tables.ListAsync<int>(
            "SELECT days FROM retention_period WHERE rule = @Name",
            new { rule.Name }
        );
        var period = rule.FindConfiguredPeriod(tables.Settings)
            ?? (days is [var chosen] ? TimeSpan.FromDays(chosen) : rule.Default);
        var cutoff = await FindTimeAsync(tables, "SELECT max(started_at) FROM job_run") - period;

        // If the very first meeting is gone, it was not older than the installation.
        var first = await FindTimeAsync(tables, "SELECT min(created) FROM meeting WHERE number = 1")
            ?? await FindTimeAsync(
                tables,
                """
                SELECT min(at) FROM (
                  SELECT min(created) AS at FROM meeting UNION ALL SELECT min(started_at) FROM storage_epoch
                  UNION ALL SELECT min(created_at) FROM api_token UNION ALL SELECT min(created_at) FROM staff_account
                ) AS traces
                """
            );
        return first > cutoff ? null : cutoff;
    }

    private static async Task<DateTimeOffset?> FindTimeAsync(RebuildTables tables, string sql) =>
        (await tables.ListAsync<DateTimeOffset?>(sql, new { }))[0];

    private sealed record OccurrenceRow(
        string Meeting,
        int Number,
        DateTimeOffset Starts,
        string Server,
        int? CountedOutcome
    );
}
