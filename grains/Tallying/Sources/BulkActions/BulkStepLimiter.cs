namespace Actors.Tallying.Sources;

/// <summary>Lets the bulk actions of a silo take turns, so that together they cannot crowd out scans.</summary>
internal sealed class BulkStepLimiter : IDisposable
{
    private const int MaxConcurrentSteps = 3;

    private readonly SemaphoreSlim _turns = new(MaxConcurrentSteps);

    public async Task RunAsync(Func<Task> step, CancellationToken cancellationToken)
    {
        await _turns.WaitAsync(cancellationToken);
        try
        {
            await step();
        }
        finally
        {
            _turns.Release();
        }
    }

    public void Dispose() => _turns.Dispose();
}
