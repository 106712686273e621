using System.Collections.Concurrent;

namespace Actors.Storage;

/// <summary>The named signals with which a write wakes background work in all processes.</summary>
/// <remarks>
/// A signal can be lost, for example if its process is killed. Store the work first, and also look for it once per
/// <see cref="SafetyInterval"/>. Jobs that polled instead would keep an idle database busy.
/// </remarks>
public sealed class SignalBus
{
    private readonly ConcurrentDictionary<string, Signal> _signals = new(StringComparer.Ordinal);

    /// <summary>The longest delay that a lost signal causes.</summary>
    public static TimeSpan SafetyInterval { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Passes a signal's name to the other processes. It is null outside a cluster.</summary>
    internal Action<string>? Forward { get; set; }

    /// <summary>How often any signal has been raised in this process.</summary>
    internal long RaisedCount => _signals.Sum(signal => signal.Value.Count);

    public Signal this[string name] => _signals.GetOrAdd(name, static _ => new Signal());

    /// <summary>Raises signals in all processes, without waiting. Call it after the commit.</summary>
    public void Publish(params ReadOnlySpan<string> names)
    {
        foreach (var name in names)
        {
            this[name].RaiseLocally();
            Forward?.Invoke(name);
        }
    }

    internal void RaiseAllLocally()
    {
        foreach (var signal in _signals.Values)
        {
            signal.RaiseLocally();
        }
    }
}
