namespace Actors.Api.Tallying.Attendees;

/// <summary>Limits how many registers are derived at a time, because each holds its tickets in memory.</summary>
internal sealed class RegisterLimiter : IDisposable
{
    private const int MaxRunning = 2;

    private readonly SemaphoreSlim _slots = new(MaxRunning);

    /// <param name="derive">Reads a register, and returns only what is kept of it.</param>
    public async Task<T> RunAsync<T>(Func<Task<T>> derive, CancellationToken cancellationToken)
    {
        await _slots.WaitAsync(cancellationToken);
        try
        {
            return await derive();
        }
        finally
        {
            _slots.Release();
        }
    }

    public void Dispose() => _slots.Dispose();
}
