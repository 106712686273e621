namespace Actors.Tallying.Sources;

/// <summary>Stores bulk actions with their tickets and results, which are too many for grain state.</summary>
public sealed class BulkActionStore(Tables tables, TimeProvider time)
{
    private const int MaxListed = 20;
    private const string SelectSql = "SELECT id, campaign, command, requested_at, finished_at FROM tally_bulk_action";

    /// <summary>Stores an action. Nothing happens to its tickets until its grain is started.</summary>
    public async Task<BulkAction> AddAsync(
        string campaign,
        BulkCommand command,
        IEnumerable<BulkItem> items,
        CancellationToken cancellationToken
    )
    {
        var now = TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());
        var id = Guid.NewGuid();
        await tables.WriteAsync(
            "INSERT INTO tally_bulk_action (id, campaign, command, requested_at) VALUES (@id, @campaign, @json, @now)",
            new
            {
                id,
                campaign,
                json = ColumnTypes.ToJson(command),
                now,
            },
            cancellationToken
        );
        var all = items.ToList();
        foreach (var batch in all.Chunk(BulkWriteSize.GetStepSize(all.Count)))
        {
            await tables.WriteAsync(
                """
                INSERT INTO tally_bulk_batch (campaign, action_id, total, pending, items)
                SELECT campaign, id, @total, @pending, @json FROM tally_bulk_action WHERE id = @id
                """,
                new
                {
                    id,
                    total = batch.Length,
                    pending = CountPending(batch),
                    json = ColumnTypes.ToJson(batch),
                },
                cancellationToken
            );
        }

        return new(id, campaign, command, now);
    }

    /// <summary>Returns the latest actions whose result has not been dismissed. Unfinished ones come first.</summary>
    public ValueTask<ImmutableArray<BulkAction>> ListAsync(string campaign, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"""
            {SelectSql} WHERE campaign = @campaign AND (finished_at IS NULL OR NOT dismissed)
            ORDER BY finished_at IS NOT NULL, requested_at DESC LIMIT {MaxListed}
            """,
            new { campaign },
            (ActionRow row) => row.ToAction(),
            cancellationToken
        );

    public async Task<List<BulkItem>> ListItemsAsync(Guid id, CancellationToken cancellationToken)
    {
        var batches = await tables.ListAsync(
            "SELECT number, items FROM tally_bulk_batch WHERE action_id = @id ORDER BY number",
            new { id },
            (BatchRow row) => row.ToBatch(),
            cancellationToken
        );
        return [.. batches.SelectMany(batch => batch.Items)];
    }

    public async Task DismissAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_bulk_action SET dismissed = TRUE WHERE id = @id",
            new { id },
            cancellationToken
        );

    public ValueTask<BulkAction?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"{SelectSql} WHERE id = @id",
            new { id },
            (ActionRow row) => row.ToAction(),
            cancellationToken
        );

    internal async Task<(long Total, long Pending)> CountAsync(Guid id, CancellationToken cancellationToken)
    {
        var row = await tables.FindAsync<CountRow>(
            """
            SELECT coalesce(sum(total), 0) AS total, coalesce(sum(pending), 0) AS pending
            FROM tally_bulk_batch WHERE action_id = @id
            """,
            new { id },
            cancellationToken
        );
        return (row!.Total, row.Pending);
    }

    internal ValueTask<BulkBatch?> FindPendingBatchAsync(Guid id, long after, CancellationToken cancellationToken) =>
        tables.FindAsync(
            """
            SELECT number, items FROM tally_bulk_batch WHERE action_id = @id AND number > @after AND pending > 0
            ORDER BY number LIMIT 1
            """,
            new { id, after },
            (BatchRow row) => row.ToBatch(),
            cancellationToken
        );

    internal async Task SaveBatchAsync(Guid id, BulkBatch batch, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_bulk_batch SET pending = @pending, items = @json WHERE action_id = @id AND number = @Number",
            new
            {
                id,
                batch.Number,
                pending = CountPending(batch.Items),
                json = ColumnTypes.ToJson(batch.Items),
            },
            cancellationToken
        );

    internal async Task FinishAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_bulk_action SET finished_at = @now WHERE id = @id",
            new { id, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>
    /// Returns the actions whose result has waited for a week, and the dismissed and unfinished ones after an hour.
    /// Only its grain knows whether an unfinished action is still running, or was never started.
    /// </summary>
    internal ValueTask<ImmutableArray<BulkAction>> ListOldAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"""
            {SelectSql} WHERE (finished_at < @weekAgo AND NOT {CampaignLifecycleStore.IsKeptSql("campaign")})
              OR (dismissed AND finished_at < @hourAgo) OR (finished_at IS NULL AND requested_at < @hourAgo)
            """,
            new
            {
                now = time.GetUtcNow(),
                weekAgo = time.GetUtcNow().AddDays(-7),
                hourAgo = time.GetUtcNow().AddHours(-1),
            },
            (ActionRow row) => row.ToAction(),
            cancellationToken
        );

    internal async Task DeleteAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM tally_bulk_batch WHERE action_id = @id; DELETE FROM tally_bulk_action WHERE id = @id",
            new { id },
            cancellationToken
        );

    private static int CountPending(BulkItem[] items) => items.Count(item => item.Outcome is BulkOutcome.Pending);

    private sealed record CountRow(long Total, long Pending);

    private sealed record BatchRow(long Number, string Items)
    {
        public BulkBatch ToBatch() => new(Number, ColumnTypes.FromJson<BulkItem[]>(Items));
    }

    private sealed record ActionRow(
        Guid Id,
        string Campaign,
        string Command,
        DateTimeOffset RequestedAt,
        DateTimeOffset? FinishedAt
    )
    {
        public BulkAction ToAction() =>
            new(Id, Campaign, ColumnTypes.FromJson<BulkCommand>(Command), RequestedAt, FinishedAt is not null);
    }
}

/// <summary>The tickets of one step of a bulk action.</summary>
internal sealed record BulkBatch(long Number, BulkItem[] Items);
