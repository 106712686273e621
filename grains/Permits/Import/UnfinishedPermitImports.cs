namespace Actors.Permits;

/// <summary>Remembers each import until it has finished, so that repeating an interrupted one continues it.</summary>
public sealed class UnfinishedPermitImports(Tables tables, TimeProvider time)
{
    /// <summary>Returns the interrupted import that lacks exactly what a file now writes, or else records a new one.</summary>
    /// <param name="writeCount">The number of permits that the file creates or changes.</param>
    public async Task<StartedPermitImport> BeginAsync(int rowCount, int writeCount, CancellationToken cancellationToken)
    {
        var interrupted = await tables.FindAsync<ImportRecord>(
            """
            SELECT i.id, i.size FROM permit_unfinished_import i
            WHERE i.row_count = @rowCount
              AND i.size - @writeCount = (SELECT count(c.imported_at) FROM permit_case c WHERE c.import_id = i.id)
            ORDER BY i.started_at DESC LIMIT 1
            """,
            new { rowCount, writeCount },
            cancellationToken
        );
        if (interrupted is not null)
        {
            return new(Guid.Parse(interrupted.Id), interrupted.Size, IsResumed: true);
        }

        var id = Guid.NewGuid();
        var now = time.GetUtcNow();

        // An old import of which no permit is left is neither listed nor worth continuing.
        await tables.WriteAsync(
            """
            DELETE FROM permit_unfinished_import WHERE started_at < @dayAgo
              AND NOT EXISTS (SELECT 1 FROM permit_case c WHERE c.import_id = permit_unfinished_import.id);
            INSERT INTO permit_unfinished_import (id, started_at, row_count, size)
            VALUES (@id, @now, @rowCount, @writeCount)
            """,
            new
            {
                id = id.ToString(),
                now,
                dayAgo = now.AddDays(-1),
                rowCount,
                writeCount,
            },
            cancellationToken
        );
        return new(id, writeCount, IsResumed: false);
    }

    /// <summary>Forgets an import that has finished, or is being undone.</summary>
    public async Task EndAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM permit_unfinished_import WHERE id = @id",
            new { id = id.ToString() },
            cancellationToken
        );

    private sealed record ImportRecord(string Id, int Size);
}

/// <summary>An import that is about to save its permits.</summary>
/// <param name="Size">The number of permits that it creates or changes, including those before an interruption.</param>
public sealed record StartedPermitImport(Guid Id, int Size, bool IsResumed);
