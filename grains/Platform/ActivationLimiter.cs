namespace Actors;

/// <summary>
/// Limits how many activations a silo keeps of the grains that exist once per ticket, user or dossier. Above
/// <see cref="MemoryBudget.MaxActivations"/>, each new activation replaces the oldest.
/// </summary>
/// <remarks>
/// Orleans sheds activations only after a full garbage collection, and only when the heap is close to its limit. A bulk
/// operation activates thousands of grains per second, and can exhaust a small heap in between.
/// </remarks>
public sealed class ActivationLimiter(MemoryBudget budget)
{
    private static readonly DeactivationReason s_reason = new(
        DeactivationReasonCode.ApplicationRequested,
        "Too many activations."
    );

    private readonly Lock _lock = new();
    private readonly LinkedList<IGrainContext> _activations = new();

    /// <summary>Counts an activation until it ends. Call it from <c>OnActivateAsync</c>.</summary>
    public void Track(IGrainContext activation)
    {
        LinkedListNode<IGrainContext> node;
        IGrainContext? oldest = null;
        lock (_lock)
        {
            node = _activations.AddLast(activation);
            if (_activations.Count > budget.MaxActivations)
            {
                oldest = _activations.First!.Value;
                _activations.RemoveFirst();
            }
        }

        // Orleans completes the running calls first, and passes the waiting ones to a new activation.
        oldest?.Deactivate(s_reason);
        activation
            .Deactivated.ContinueWith(
                _ => Forget(node),
                CancellationToken.None,
                TaskContinuationOptions.ExecuteSynchronously,
                TaskScheduler.Default
            )
            .Ignore();
    }

    /// <summary>Makes an activation the last to be replaced, because it holds something that is not stored.</summary>
    public void Renew(IGrainContext activation)
    {
        lock (_lock)
        {
            if (_activations.FindLast(activation) is { } node)
            {
                _activations.Remove(node);
                _activations.AddLast(node);
            }
        }
    }

    private void Forget(LinkedListNode<IGrainContext> node)
    {
        lock (_lock)
        {
            if (node.List is not null)
            {
                _activations.Remove(node);
            }
        }
    }
}
