namespace Actors.Api.Tallying.Common;

/// <summary>
/// Limits how many imports, previews and PDF exports run concurrently, because each loads a whole campaign into memory.
/// At most three run at a time, two of them for one caller, and fewer if they import very large files.
/// </summary>
internal sealed class BulkLimiter
{
    private const int MinRowsPerOperation = 50_000;

    private static readonly Problem s_busy = new(
        "busy",
        503,
        Translatable("Too many imports and PDF exports are running. Try again in a minute.")
    );

    private readonly FairQueue _queue = new(capacity: 160_000, maxQueued: 10, getShare: _ => 2 * MinRowsPerOperation);

    /// <summary>Waits for capacity and returns a lease. Dispose the lease to release the capacity.</summary>
    /// <param name="rows">The number of rows in the imported file, or 0 if there is no file.</param>
    /// <exception cref="ProblemException">The queue is full.</exception>
    public async Task<IDisposable> AcquireAsync(Caller caller, int rows, CancellationToken cancellationToken)
    {
        var permits = Math.Max(rows, MinRowsPerOperation);
        return await _queue.TryAcquireAsync(QueueCaller.ForAccount(caller.Id), permits, cancellationToken)
            ?? throw new ProblemException(s_busy);
    }
}
