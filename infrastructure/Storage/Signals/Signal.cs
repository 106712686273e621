namespace Actors.Storage;

/// <summary>Tells background work in this process that it may have something to do. It carries no data.</summary>
public sealed class Signal
{
    private long _count;

    /// <summary>Handlers run on the caller's thread, so they must return at once and must not throw.</summary>
    internal event EventHandler? Raised;

    /// <summary>How often the signal has been raised.</summary>
    internal long Count => Interlocked.Read(ref _count);

    internal void RaiseLocally()
    {
        Interlocked.Increment(ref _count);
        Raised?.Invoke(this, EventArgs.Empty);
    }
}
