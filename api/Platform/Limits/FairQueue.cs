namespace Actors.Api.Limits;

/// <summary>
/// Limits concurrent work so that one caller, or one group of callers, cannot occupy it. Thread-safe.
/// </summary>
/// <remarks>
/// Groups take turns, and so do the callers within a group (hierarchical round robin). A full queue rejects the newest
/// request of the group that has the most waiting. The limiters of <c>System.Threading.RateLimiting</c> can cap each
/// partition, but serve and reject in order of arrival, so a caller with many partitions would still fill them.
/// </remarks>
/// <param name="capacity">The number of permits that can be in use.</param>
/// <param name="maxQueued">The number of requests that can wait.</param>
/// <param name="getShare">
/// Returns the number of permits in use at which a caller's next request waits, even if permits are free. The default
/// is one.
/// </param>
public sealed class FairQueue(int capacity, int maxQueued, Func<QueueCaller, int>? getShare = null)
{
    private readonly Lock _lock = new();
    private readonly Group _root = new(key: "", parent: null);
    private long _lastTurn;

    /// <inheritdoc cref="TryAcquireAsync(QueueCaller, int, CancellationToken)"/>
    public Task<IDisposable?> TryAcquireAsync(QueueCaller caller, CancellationToken cancellationToken) =>
        TryAcquireAsync(caller, permits: 1, cancellationToken);

    /// <summary>Waits for the caller's turn.</summary>
    /// <returns>A lease that must be disposed, or null if the queue is full and this request was rejected.</returns>
    public async Task<IDisposable?> TryAcquireAsync(
        QueueCaller caller,
        int permits,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(permits, capacity);
        cancellationToken.ThrowIfCancellationRequested();
        var request = Enqueue(caller, permits);
        await using var registration = cancellationToken.Register(() => Cancel(request, cancellationToken));
        return await request.Result.Task;
    }

    /// <summary>Returns the request whose turn it is, among those whose callers are below their share.</summary>
    private static Request? FindNext(Group group)
    {
        if (group.Requests.First?.Value is { } oldest && group.PermitsInUse < oldest.Share)
        {
            return oldest;
        }

        return group
            .Members.Values.Where(member => member.WaitingCount > 0)
            .OrderBy(member => member.Turn)
            .Select(FindNext)
            .FirstOrDefault(request => request is not null);
    }

    /// <summary>
    /// Returns the newest request of the caller that has the most waiting, in the group that has the most.
    /// </summary>
    private static Request FindRequestToReject(Group group) =>
        group.Requests.Last?.Value
        ?? FindRequestToReject(group.Members.Values.MaxBy(member => (member.WaitingCount, member.LastArrival))!);

    private Request Enqueue(QueueCaller caller, int permits)
    {
        lock (_lock)
        {
            var group = _root;
            foreach (var key in caller.Path)
            {
                if (!group.Members.TryGetValue(key, out var member))
                {
                    member = new Group(key, group) { Turn = ++_lastTurn };
                    group.Members.Add(key, member);
                }

                member.LastArrival = ++_lastTurn;
                group = member;
            }

            var request = new Request(this, group, permits, getShare?.Invoke(caller) ?? 1);
            group.Requests.AddLast(request);
            group.Count(waiting: 1, permits: 0);
            StartRequests();
            if (_root.WaitingCount > maxQueued)
            {
                var rejected = FindRequestToReject(_root);
                Withdraw(rejected);
                rejected.Result.SetResult(null);
            }

            return request;
        }
    }

    private void Cancel(Request request, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (request.Result.TrySetCanceled(cancellationToken))
            {
                Withdraw(request);
            }
        }
    }

    private void Withdraw(Request request)
    {
        request.Caller.Requests.Remove(request);
        request.Caller.Count(waiting: -1, permits: 0);

        // A request for many permits may have held back smaller ones.
        StartRequests();
    }

    private void Release(Request request)
    {
        lock (_lock)
        {
            EndTurn(request.Caller);
            request.Caller.Count(waiting: 0, -request.Permits);
            StartRequests();
        }
    }

    private void StartRequests()
    {
        while (_root.PermitsInUse < capacity && FindNext(_root) is { } next)
        {
            if (_root.PermitsInUse + next.Permits > capacity)
            {
                return;
            }

            next.Caller.Requests.RemoveFirst();
            next.Caller.Count(waiting: -1, next.Permits);
            EndTurn(next.Caller);
            next.Result.SetResult(next);
        }
    }

    /// <summary>Moves a caller and its groups to the end of their rounds.</summary>
    private void EndTurn(Group caller)
    {
        for (var group = caller; group is not null; group = group.Parent)
        {
            group.Turn = ++_lastTurn;
        }
    }

    /// <summary>A caller or a group of callers. It exists only while it has waiting or running requests.</summary>
    private sealed class Group(string key, Group? parent)
    {
        public Group? Parent => parent;

        public Dictionary<string, Group> Members { get; } = new(StringComparer.Ordinal);

        /// <summary>A caller's waiting requests, oldest first.</summary>
        public LinkedList<Request> Requests { get; } = new();

        public int WaitingCount { get; private set; }

        public int PermitsInUse { get; private set; }

        /// <summary>Among the members of a group, the one with the lowest number is served next.</summary>
        public long Turn { get; set; }

        public long LastArrival { get; set; }

        /// <summary>Adds to the counts of this group and of those that contain it.</summary>
        public void Count(int waiting, int permits)
        {
            WaitingCount += waiting;
            PermitsInUse += permits;
            parent?.Count(waiting, permits);
            if (WaitingCount == 0 && PermitsInUse == 0)
            {
                parent?.Members.Remove(key);
            }
        }
    }

    /// <summary>A waiting request, which becomes the lease when it starts.</summary>
    private sealed class Request(FairQueue queue, Group caller, int permits, int share) : IDisposable
    {
        private int _isDisposed;

        public Group Caller => caller;

        public int Permits => permits;

        public int Share => share;

        public TaskCompletionSource<IDisposable?> Result { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _isDisposed, 1) == 0)
            {
                queue.Release(this);
            }
        }
    }
}
