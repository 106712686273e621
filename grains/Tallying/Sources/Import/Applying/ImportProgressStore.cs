namespace Actors.Tallying.Sources;

/// <summary>Stores the progress of each campaign's latest file import.</summary>
public sealed class ImportProgressStore(Tables tables, TimeProvider time)
{
    public ValueTask<ImportProgress?> FindAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<ImportProgress>(
            "SELECT row_count, processed_rows, started_at, updated_at FROM tally_import WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    /// <summary>Records a new import in place of the previous one, and returns its ID.</summary>
    public async Task<Guid> StartAsync(string campaign, long rowCount, CancellationToken cancellationToken)
    {
        var id = Guid.NewGuid();
        await tables.WriteAsync(
            """
            INSERT INTO tally_import (campaign, id, row_count, processed_rows, started_at, updated_at)
            VALUES (@campaign, @id, @rowCount, 0, @now, @now)
            ON CONFLICT (campaign) DO UPDATE SET id = excluded.id, row_count = excluded.row_count, processed_rows = 0,
              started_at = excluded.started_at, updated_at = excluded.updated_at
            """,
            new
            {
                campaign,
                id,
                rowCount,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
        return id;
    }

    /// <summary>Records an import's progress, unless a later import has started.</summary>
    public async Task UpdateAsync(string campaign, Guid id, long processedRows, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            UPDATE tally_import SET processed_rows = @processedRows, updated_at = @now
            WHERE campaign = @campaign AND id = @id
            """,
            new
            {
                campaign,
                id,
                processedRows,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
}
