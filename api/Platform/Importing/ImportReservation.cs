using Actors.Importing;

namespace Actors.Api.Importing;

/// <summary>The part of the <see cref="ImportBudget"/> that one request or page holds. Not thread-safe.</summary>
internal sealed class ImportReservation(ImportBudget budget, QueueCaller caller) : IDisposable
{
    /// <summary>What a preview keeps for each row besides its cells, such as its outcome and its changes.</summary>
    private const int PreviewBytesPerRow = 600;

    private Task<IDisposable>? _lease;
    private IdleFile? _idle;

    public QueueCaller Caller => caller;

    /// <summary>Waits for the memory to work on a file, unless this reservation has it already.</summary>
    /// <exception cref="ProblemException">The queue is full.</exception>
    public Task StartWorkAsync(long fileBytes, CancellationToken cancellationToken)
    {
        RemoveIdle();
        _lease ??= budget.AcquireAsync(caller, fileBytes, cancellationToken);
        return _lease;
    }

    /// <summary>Ends the work, but keeps some rows until another import needs their memory.</summary>
    public void Pause(IEnumerable<SheetRow> keptRows, Func<Task> closeAsync)
    {
        RemoveIdle();
        _idle = new IdleFile(keptRows.Sum(row => (long)row.ByteCount + PreviewBytesPerRow), closeAsync);

        // The rows count before the lease ends, so that the next import in the queue sees them.
        budget.AddIdle(_idle);
        EndLease();
    }

    /// <remarks>No call of <see cref="StartWorkAsync"/> may still be waiting.</remarks>
    public void Dispose()
    {
        RemoveIdle();
        EndLease();
    }

    private void RemoveIdle()
    {
        if (_idle is not null)
        {
            budget.RemoveIdle(_idle);
            _idle = null;
        }
    }

    private void EndLease()
    {
        if (_lease is { IsCompletedSuccessfully: true, Result: var lease })
        {
            lease.Dispose();
        }

        _lease = null;
    }
}
