namespace Actors.Tallying.Privacy;

/// <summary>Deletes the expired rows of the scan log.</summary>
internal class LogRetentionStore(Tables tables, AttendancePreserver preserver, TimeProvider time)
{
    private const int DeleteBatchSize = 1_000;

    /// <summary>
    /// Deletes the rows stored before a given time, in small batches. The rows that later answers depend on are kept
    /// (see <see cref="RetentionSql"/>), and so are those of a campaign whose anonymisation is postponed.
    /// </summary>
    /// <remarks>A campaign whose scans have not all been counted yet is left to the next run.</remarks>
    /// <returns>The number of deleted rows.</returns>
    public virtual async Task<long> DeleteBeforeAsync(
        DateTimeOffset before,
        Func<string, Task<EntryRulesHistory>> getRules,
        CancellationToken cancellationToken
    )
    {
        var deleted = 0L;
        await FanOut.ForEachSequentiallyAsync(
            await ListCampaignsAsync(cancellationToken),
            async campaign => deleted += await DeleteScansAsync(campaign, before, getRules, cancellationToken),
            cancellationToken
        );
        await FanOut.ForEachSequentiallyAsync(
            await ListExpiredTicksAsync(before, cancellationToken),
            ticks => DeleteTicksAsync(ticks, before, getRules, cancellationToken),
            cancellationToken
        );
        return deleted;
    }

    /// <summary>Deletes a campaign's rows with the entries and conflicts that the attendee list derived from them.</summary>
    private async Task<long> DeleteScansAsync(
        string campaign,
        DateTimeOffset before,
        Func<string, Task<EntryRulesHistory>> getRules,
        CancellationToken cancellationToken
    )
    {
        var deleted = 0L;
        var from = 0L;
        var end = LogPositionCounter.GetPositionAt(before);
        while (await FindDeleteBatchEndAsync(campaign, from, end, cancellationToken) is { } to)
        {
            var rules = await getRules(campaign);
            var expired = await tables.ListAsync<Guid>(
                $"""
                SELECT event_id FROM tally_event expired
                WHERE campaign = @campaign AND id > @from AND id <= @to AND {RetentionSql.CanDelete}
                """,
                new
                {
                    campaign,
                    from,
                    to,
                    cutoff = before,
                    limit = rules.HighestLimit,
                    staff = Guid.Empty,
                },
                cancellationToken
            );
            from = to;
            if (expired.IsEmpty)
            {
                continue;
            }

            if (deleted == 0 && !await preserver.TryCountAsync(campaign, cancellationToken))
            {
                break;
            }

            var keep = await preserver.KeepScansAsync(campaign, rules.GetCurrent(), expired, cancellationToken);
            await tables.WriteAsync(
                [
                    tables.Lock(AdvisoryLock.TallyLists),
                    .. keep,
                    AttendeesErasure.DeleteScans(tables, expired),
                    EventsErasure.DeleteScans(tables, expired),
                ],
                cancellationToken
            );
            deleted += expired.Length;
        }

        return deleted;
    }

    /// <summary>A tick in the register says the same about a person as a scan, so it is kept no longer.</summary>
    private ValueTask<ImmutableArray<ExpiredTicks>> ListExpiredTicksAsync(
        DateTimeOffset before,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ExpiredTicks>(
            $"""
            SELECT campaign, min(day) AS first_day, max(day) AS last_day FROM tally_tick t
            WHERE ticked_at < @before AND NOT {CampaignLifecycleStore.IsKeptSql("t.campaign")} GROUP BY campaign
            """,
            new { before = ColumnTypes.ToTicks(before), now = time.GetUtcNow() },
            cancellationToken
        );

    /// <remarks>Staff add ticks one at a time, so a campaign has few enough for one write.</remarks>
    private async Task DeleteTicksAsync(
        ExpiredTicks ticks,
        DateTimeOffset before,
        Func<string, Task<EntryRulesHistory>> getRules,
        CancellationToken cancellationToken
    )
    {
        var campaign = ticks.Campaign;
        if (!await preserver.TryCountAsync(campaign, cancellationToken))
        {
            return;
        }

        var days = new DayRange(DateOnly.FromDayNumber(ticks.FirstDay), DateOnly.FromDayNumber(ticks.LastDay));
        var rules = (await getRules(campaign)).GetCurrent();
        var keep = await preserver.KeepTicksAsync(campaign, rules, days, cancellationToken);
        await tables.WriteAsync(
            [tables.Lock(AdvisoryLock.TallyLists), AttendeesErasure.DeleteTicks(campaign, before), .. keep],
            cancellationToken
        );
    }

    private ValueTask<ImmutableArray<string>> ListCampaignsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            $"SELECT campaign FROM ({TallyLog.SelectCampaignEndsSql}) AS ends",
            parameters: null,
            cancellationToken
        );

    private ValueTask<long?> FindDeleteBatchEndAsync(
        string campaign,
        long from,
        long before,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync<long?>(
            $"""
            SELECT max(id) FROM (
              SELECT id FROM tally_event WHERE campaign = @campaign AND id > @from AND id < @before
                AND NOT {CampaignLifecycleStore.IsKeptSql("@campaign")}
              ORDER BY id LIMIT {DeleteBatchSize}) AS step
            """,
            new
            {
                campaign,
                from,
                before,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    private sealed record ExpiredTicks(string Campaign, int FirstDay, int LastDay);
}
