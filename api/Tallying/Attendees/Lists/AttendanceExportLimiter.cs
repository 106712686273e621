namespace Actors.Api.Tallying.Attendees;

/// <summary>
/// Limits how many attendance exports exist at a time, because each holds memory and a temporary file until its
/// download ends. It is separate from <see cref="BulkLimiter"/>, so that slow downloads cannot block imports. Each
/// caller has one export at a time, so that they cannot block other callers either.
/// </summary>
internal sealed class AttendanceExportLimiter
{
    public const int MaxRunning = 2;
    public const int MaxQueued = 10;

    private static readonly Problem s_busy = new(
        "busy",
        503,
        Translatable("Too many attendance exports are running. Try again in a minute.")
    );

    private readonly FairQueue _queue = new(MaxRunning, MaxQueued);

    /// <summary>Waits for capacity and returns a lease. Dispose the lease to release the capacity.</summary>
    /// <exception cref="ProblemException">The queue is full.</exception>
    public async Task<IDisposable> AcquireAsync(Caller caller, CancellationToken cancellationToken) =>
        await _queue.TryAcquireAsync(QueueCaller.ForAccount(caller.Id), cancellationToken)
        ?? throw new ProblemException(s_busy);
}
