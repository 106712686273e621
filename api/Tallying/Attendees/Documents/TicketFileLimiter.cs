using System.Threading.RateLimiting;

namespace Actors.Api.Tallying.Attendees;

/// <summary>
/// Lets a process draw or sign one attendee's file at a time. These requests need no token, and must leave CPU time for
/// scans when everyone opens a ticket at once.
/// </summary>
internal sealed class TicketFileLimiter : IDisposable
{
    private const int MaxQueuedPerTicket = 8;

    private readonly FairQueue _queue = new(capacity: 1, maxQueued: 200);

    /// <summary>
    /// Admits one request per ticket to the shared queue, from however many addresses it is requested.
    /// </summary>
    private readonly KeyedLimiter<Guid> _tickets = new(() =>
        new ConcurrencyLimiter(new() { PermitLimit = 1, QueueLimit = MaxQueuedPerTicket })
    );

    public void Dispose() => _tickets.Dispose();

    /// <exception cref="ProblemException">Too many requests of this ticket or this caller are waiting.</exception>
    public async Task<T> RunAsync<T>(
        QueueCaller caller,
        Guid ticket,
        Func<T> write,
        CancellationToken cancellationToken
    )
    {
        using var ticketLease = await _tickets.AcquireAsync(ticket, cancellationToken);
        if (!ticketLease.IsAcquired)
        {
            throw new ProblemException(Problem.Busy);
        }

        using var lease = await _queue.TryAcquireAsync(caller, cancellationToken)
            ?? throw new ProblemException(Problem.Busy);
        return write();
    }
}
