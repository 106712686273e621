namespace Actors.Tallying.Common;

/// <summary>A table whose owner lets the erasure of a campaign delete that campaign's rows.</summary>
/// <param name="name">The table, which must have the column <c>campaign</c>.</param>
/// <param name="key">The column by which the table is deleted in batches.</param>
/// <param name="isKeyUnique">Whether a value of that column never occurs in two campaigns.</param>
internal sealed class CampaignTable(string name, string key, bool isKeyUnique = false)
{
    public ValueTask<bool> HasRowsAsync(Tables tables, string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"SELECT 1 FROM {name} WHERE campaign = @campaign LIMIT 1",
            new { campaign },
            cancellationToken
        );

    public SqlStatement DeleteBatch(string campaign, int limit)
    {
        // With a needless condition on the campaign, SQLite may read all of the campaign's rows for every batch.
        var inCampaign = isKeyUnique ? "" : "campaign = @campaign AND";
        return new(
            $"""
            DELETE FROM {name} WHERE {inCampaign}
              {key} IN (SELECT {key} FROM {name} WHERE campaign = @campaign LIMIT {limit})
            """,
            new { campaign }
        );
    }
}
