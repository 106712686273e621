using System.Threading.RateLimiting;

namespace Actors.Api.Tallying;

/// <summary>
/// Limits how many attendance exports exist at a time, because each holds memory and a temporary file until its
/// download ends. It is separate from <see cref="BulkLimiter"/>, so that slow downloads cannot block imports.
/// </summary>
internal sealed class AttendanceExportLimiter : IDisposable
{
    public const int MaxRunning = 2;
    public const int MaxQueued = 10;

    private static readonly Problem s_busy = new(
        "busy",
        503,
        Translatable("Too many attendance exports are running. Try again in a minute.")
    );

    private readonly ConcurrencyLimiter _limiter = new(new() { PermitLimit = MaxRunning, QueueLimit = MaxQueued });

    /// <summary>Waits for capacity and returns a lease. Dispose the lease to release the capacity.</summary>
    /// <exception cref="ProblemException">The queue is full.</exception>
    public async Task<IDisposable> AcquireAsync(CancellationToken cancellationToken)
    {
        var lease = await _limiter.AcquireAsync(permitCount: 1, cancellationToken);
        return lease.IsAcquired ? lease : throw new ProblemException(s_busy);
    }

    public void Dispose() => _limiter.Dispose();
}
