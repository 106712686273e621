using System.Threading.RateLimiting;

namespace Actors.Api.Tallying;

/// <summary>
/// Limits how many imports, previews and PDF exports run concurrently, because each loads a whole campaign into memory.
/// At most three run at a time, and fewer if they import very large files.
/// </summary>
internal sealed class BulkLimiter : IDisposable
{
    private const int MinRowsPerOperation = 50_000;

    private static readonly Problem s_busy = new(
        "busy",
        503,
        Translatable("Too many imports and PDF exports are running. Try again in a minute.")
    );

    private readonly ConcurrencyLimiter _rowLimiter = new(
        new() { PermitLimit = 160_000, QueueLimit = 10 * MinRowsPerOperation }
    );

    /// <summary>Waits for capacity and returns a lease. Dispose the lease to release the capacity.</summary>
    /// <param name="rows">The number of rows in the imported file, or 0 if there is no file.</param>
    /// <exception cref="ProblemException">The queue is full.</exception>
    public async Task<IDisposable> AcquireAsync(int rows, CancellationToken cancellationToken)
    {
        var lease = await _rowLimiter.AcquireAsync(Math.Max(rows, MinRowsPerOperation), cancellationToken);
        return lease.IsAcquired ? lease : throw new ProblemException(s_busy);
    }

    public void Dispose() => _rowLimiter.Dispose();
}
