namespace Actors.Storage;

/// <summary>Carries out an import or a bulk change in batches, and reports its progress after each.</summary>
/// <remarks>Each batch is sized when it starts, so that the work gives way to doors that begin to scan.</remarks>
public sealed class BulkWrite
{
    private readonly BulkWriteSize _size;
    private readonly int _total;
    private readonly Action<int>? _progress;

    private BulkWrite(BulkWriteSize size, int total, Action<int>? progress)
    {
        _size = size;
        _total = total;
        _progress = progress;
    }

    /// <summary>The size of the next batch.</summary>
    public int BatchSize => _size.GetBatchSize(_total);

    /// <summary>The number of rows that are known to be saved.</summary>
    public int Saved { get; private set; }

    /// <summary>Runs work that saves a number of rows. It must be safe to repeat the work after an interruption.</summary>
    /// <param name="progress">Receives the number of rows saved so far.</param>
    /// <exception cref="BulkWriteInterruptedException">An outage has stopped the work.</exception>
    public static async Task<TResult> RunAsync<TResult>(
        BulkWriteSize size,
        int total,
        Action<int>? progress,
        Func<BulkWrite, Task<TResult>> work
    )
    {
        RequestTimer.MarkAsLongRunning();
        var bulk = new BulkWrite(size, total, progress);
        try
        {
            return await work(bulk);
        }
        catch (Exception exception) when (Failures.IsOutage(exception))
        {
            throw new BulkWriteInterruptedException(bulk.Saved, total, exception);
        }
    }

    /// <summary>Passes the rows to a method that stores a whole batch.</summary>
    public async Task WriteAsync<T>(IReadOnlyList<T> rows, Func<T[], Task> write)
    {
        var start = 0;
        while (start < rows.Count)
        {
            var batch = rows.Skip(start).Take(BatchSize).ToArray();
            await write(batch);
            start += batch.Length;
            ReportSaved(batch.Length);
        }
    }

    /// <summary>Counts a batch that the caller has cut itself, because some rows must stay together.</summary>
    public void ReportSaved(int count)
    {
        // Work that follows the last row, such as marking rows of earlier imports, adds nothing.
        Saved = Math.Min(Saved + count, _total);
        _progress?.Invoke(Saved);
    }
}
