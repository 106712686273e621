using System.Threading.Channels;

namespace Actors.Jobs;

/// <summary>Wakes one background loop. Several calls while the loop is busy wake it only once more.</summary>
internal sealed class WakeUp
{
    private readonly Channel<bool> _pending = Channel.CreateBounded<bool>(1);
    private volatile bool _isWaiting;

    public bool IsSet => _pending.Reader.Count > 0;

    /// <summary>Whether the loop is waiting, and nothing is about to wake it.</summary>
    public bool IsIdle => !IsSet && _isWaiting;

    public void Set() => _pending.Writer.TryWrite(true);

    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        _isWaiting = true;
        await _pending.Reader.WaitToReadAsync(cancellationToken);

        // In the other order, the loop would look idle between the two statements.
        _isWaiting = false;
        _pending.Reader.TryRead(out _);
    }
}
