namespace Actors.Tallying.Privacy;

/// <summary>Deletes the expired rows of the scan log.</summary>
internal class LogRetentionStore(Tables tables, TimeProvider time)
{
    private const int DeleteBatchSize = 1_000;

    /// <summary>
    /// Deletes the rows stored before a given time, in small batches. The rows that later answers depend on are kept
    /// (see <see cref="RetentionSql"/>), and so are those of a campaign whose anonymisation is postponed.
    /// </summary>
    /// <param name="getHighestLimit">Returns the <see cref="EntryRulesHistory.HighestLimit"/> of a campaign.</param>
    /// <returns>The number of deleted rows.</returns>
    public virtual async Task<long> DeleteBeforeAsync(
        DateTimeOffset before,
        Func<string, Task<int>> getHighestLimit,
        CancellationToken cancellationToken
    )
    {
        var deleted = 0L;
        foreach (var campaign in await ListCampaignsAsync(cancellationToken))
        {
            var from = 0L;
            while (
                await FindDeleteBatchEndAsync(
                    campaign,
                    from,
                    LogPositionCounter.GetPositionAt(before),
                    cancellationToken
                )
                    is { } to
            )
            {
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
                        limit = await getHighestLimit(campaign),
                        staff = Guid.Empty,
                    },
                    cancellationToken
                );
                await DeleteAsync(expired, cancellationToken);
                deleted += expired.Length;
                from = to;
            }
        }

        await DeleteTicksAsync(before, cancellationToken);
        return deleted;
    }

    /// <summary>A tick in the register says the same about a person as a scan, so it is kept no longer.</summary>
    private async Task DeleteTicksAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var holderIds = await tables.ListAsync<Guid>(
            $"""
            SELECT DISTINCT holder_id FROM tally_tick t
            WHERE ticked_at < @before AND NOT {CampaignLifecycleStore.IsKeptSql("t.campaign")}
            """,
            new { before = ColumnTypes.ToTicks(before), now = time.GetUtcNow() },
            cancellationToken
        );
        foreach (var batch in holderIds.Chunk(DeleteBatchSize))
        {
            await tables.WriteAsync([AttendeesErasure.DeleteTicks(tables, batch, before)], cancellationToken);
        }
    }

    private ValueTask<ImmutableArray<string>> ListCampaignsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            $"SELECT campaign FROM ({TallyLog.SelectCampaignEndsSql}) AS ends",
            parameters: null,
            cancellationToken
        );

    /// <summary>Deletes rows with the entries and conflicts that the attendee list derived from them.</summary>
    private async Task DeleteAsync(ImmutableArray<Guid> eventIds, CancellationToken cancellationToken)
    {
        if (eventIds.IsEmpty)
        {
            return;
        }

        await tables.WriteAsync(
            [
                tables.Lock(AdvisoryLock.TallyLists),
                AttendeesErasure.DeleteScans(tables, eventIds),
                EventsErasure.DeleteScans(tables, eventIds),
            ],
            cancellationToken
        );
    }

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
}
