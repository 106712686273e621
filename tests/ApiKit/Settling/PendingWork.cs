using System.Collections.Concurrent;

namespace Actors.ApiKit;

/// <summary>The work that a host has begun and not finished.</summary>
internal sealed class PendingWork
{
    private readonly ConcurrentDictionary<Item, object> _items = new();
    private long _begunCount;

    public long BegunCount => Interlocked.Read(ref _begunCount);

    public bool IsEmpty => _items.IsEmpty;

    /// <summary>Counts work until the result is disposed.</summary>
    /// <param name="description">Names the work if it never ends.</param>
    public IDisposable Begin(object description)
    {
        var item = new Item(this);
        _items[item] = description;
        Interlocked.Increment(ref _begunCount);
        return item;
    }

    public override string ToString() => string.Join(", ", _items.Values);

    private sealed class Item(PendingWork work) : IDisposable
    {
        public void Dispose() => work._items.TryRemove(this, out _);
    }
}
