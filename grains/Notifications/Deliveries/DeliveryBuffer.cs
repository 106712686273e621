namespace Actors.Notifications;

/// <summary>
/// The due deliveries that a <see cref="PushQueueGrain"/> has loaded, and whether the database may have more. Each
/// activation has its own.
/// </summary>
/// <remarks>Grain calls interleave with <see cref="FillAsync"/>, so the state can change during a query.</remarks>
internal sealed class DeliveryBuffer(PushQueueKey queue, DeliveryQueueStore deliveries, TimeProvider time)
{
    private const int DeliveriesPerLoad = 256;

    private readonly List<DueDelivery> _waiting = [];

    /// <summary>The deliveries that are waiting here or being sent, or whose results are not stored yet.</summary>
    private readonly HashSet<DeliveryKey> _loadedKeys = [];

    private State _state = State.Unchecked;
    private bool _isLoading;

    private enum State
    {
        /// <summary>Every due delivery has been loaded.</summary>
        AllLoaded,

        /// <summary>The database may have more deliveries, which can wait until the buffer is empty.</summary>
        PartlyLoaded,

        /// <summary>The database may have new deliveries that must overtake the buffered ones.</summary>
        Unchecked,

        /// <summary>Like <see cref="Unchecked"/>, and the buffered deliveries must not be sent as they are.</summary>
        Outdated,
    }

    /// <summary>The delivery to send next, or null if the buffer is empty.</summary>
    public DueDelivery? Next => _waiting.FirstOrDefault();

    public bool ShouldCheckDatabase => _state is State.Unchecked or State.Outdated;

    public void MarkUnchecked()
    {
        if (_state != State.Outdated)
        {
            _state = State.Unchecked;
        }
    }

    public void MarkOutdated() => _state = State.Outdated;

    /// <summary>Loads due deliveries. Messages with a single recipient are placed before bulk messages.</summary>
    public async Task FillAsync()
    {
        if (ShouldCheckDatabase)
        {
            if (_state == State.Unchecked)
            {
                _state = State.PartlyLoaded;
            }

            var isBroadcasting = Next?.Delivery.Priority is DeliveryPriority.Broadcast;
            await LoadAsync(isBroadcasting ? DeliveryPriority.Bulk : DeliveryPriority.Direct, atFront: true);
        }

        if (_waiting.Count == 0 && _state != State.AllLoaded)
        {
            var added = await LoadAsync(DeliveryPriority.Broadcast, atFront: false);
            if (added < DeliveriesPerLoad && _state == State.PartlyLoaded)
            {
                _state = State.AllLoaded;
            }
        }
    }

    /// <summary>Call it after <see cref="FillAsync"/>, because a running query can return outdated rows too.</summary>
    public void ClearIfOutdated()
    {
        if (_state == State.Outdated)
        {
            _state = State.Unchecked;
            Clear();
        }
    }

    /// <summary>Removes <see cref="Next"/>. It is not loaded again before <see cref="Release"/>.</summary>
    public void RemoveNext() => _waiting.RemoveAt(0);

    /// <summary>Forgets a delivery whose result has been stored.</summary>
    public void Release(DueDelivery due) => _loadedKeys.Remove(GetKey(due));

    public void Clear()
    {
        _loadedKeys.ExceptWith(_waiting.Select(GetKey));
        _waiting.Clear();
        MarkUnchecked();
    }

    /// <summary>Drops a user's waiting deliveries. Returns false if one may still be sent.</summary>
    public bool TryDrop(string user)
    {
        if (_waiting.Exists(due => due.Delivery.User == user))
        {
            Clear();
        }

        // A query that started before the deliveries were cancelled can still return them.
        return !_isLoading && !_loadedKeys.Any(key => key.User == user);
    }

    private static DeliveryKey GetKey(DueDelivery due) =>
        new(due.Delivery.User, due.Delivery.Notification, due.Delivery.Device);

    /// <summary>Adds the due deliveries that have the given priority or a higher one, and are not loaded yet.</summary>
    /// <returns>The number of deliveries added.</returns>
    private async Task<int> LoadAsync(DeliveryPriority priority, bool atFront)
    {
        _isLoading = true;
        try
        {
            var due = await deliveries.ReadDueDeliveriesAsync(
                queue,
                priority,
                time.GetUtcNow(),
                DeliveriesPerLoad + _loadedKeys.Count,
                CancellationToken.None
            );
            var added = due.Where(delivery => _loadedKeys.Add(GetKey(delivery))).ToList();
            _waiting.InsertRange(atFront ? 0 : _waiting.Count, added);
            return added.Count;
        }
        finally
        {
            _isLoading = false;
        }
    }

    private readonly record struct DeliveryKey(string User, string Notification, string Device);
}
