namespace Actors.Notifications;

/// <inheritdoc cref="IPushStatisticsGrain"/>
internal sealed class PushStatisticsGrain(
    [PersistentState("push-statistics")] IPersistentState<PushStatisticsState> state,
    TimeProvider time
) : Grain, IPushStatisticsGrain
{
    /// <summary>24 full hours plus the current hour.</summary>
    private static readonly TimeSpan s_retention = TimeSpan.FromHours(25);

    private ImmutableArray<PushResponseStats> Totals => state.State.Answers.IsDefault ? [] : state.State.Answers;

    public Task AddAsync(ImmutableArray<PushResponseStats> statistics) =>
        this.StoreAsync(
            state,
            new PushStatisticsState
            {
                Answers = PushResponseTotals.Aggregate(Totals.Concat(statistics), time.GetUtcNow() - s_retention),
            }
        );

    public Task<ImmutableArray<PushResponseStats>> ReadAsync(DateTimeOffset since) =>
        Task.FromResult(PushResponseTotals.Aggregate(Totals, since));
}

/// <summary>The persisted statistics: one day of totals per push service, hour and status.</summary>
[GenerateSerializer, Alias("actors.notifications.push-statistics-state")]
internal sealed class PushStatisticsState
{
    /// <summary>The totals, ordered by service, hour and status.</summary>
    [Id(0)]
    public ImmutableArray<PushResponseStats> Answers { get; set; }
}

/// <summary>Merges push response statistics.</summary>
internal static class PushResponseTotals
{
    /// <summary>Returns one total per service, hour and status, omitting hours that started before a time.</summary>
    public static ImmutableArray<PushResponseStats> Aggregate(
        IEnumerable<PushResponseStats> entries,
        DateTimeOffset since
    ) =>
        [
            .. from entry in entries
            where entry.Hour >= since
            group entry by (entry.Service, entry.Hour, entry.Status) into bucket
            orderby bucket.Key.Service, bucket.Key.Hour, bucket.Key.Status
            select bucket.Aggregate(Add),
        ];

    public static PushResponseStats Add(PushResponseStats one, PushResponseStats other) =>
        one with
        {
            Count = one.Count + other.Count,
            Took = one.Took + other.Took,
            Longest = one.Longest > other.Longest ? one.Longest : other.Longest,
        };
}

/// <summary>
/// Buffers this process's response statistics until they are published to <see cref="IPushStatisticsGrain"/>. The last
/// few seconds are lost when the process exits.
/// </summary>
internal sealed class PushStatisticsBuffer(TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(string Service, DateTimeOffset Hour, int Status), PushResponseStats> _sums = [];

    public void Add(string service, int status, TimeSpan duration)
    {
        var now = time.GetUtcNow();
        var hour = new DateTimeOffset(now.Ticks - now.Ticks % TimeSpan.TicksPerHour, TimeSpan.Zero);
        Add([new PushResponseStats(service, hour, status, Count: 1, duration, duration)]);
    }

    /// <summary>Merges entries into the buffer. Also used to put back entries that could not be published.</summary>
    public void Add(ImmutableArray<PushResponseStats> entries)
    {
        lock (_lock)
        {
            foreach (var entry in entries)
            {
                var key = (entry.Service, entry.Hour, entry.Status);
                _sums[key] = _sums.TryGetValue(key, out var sum) ? PushResponseTotals.Add(sum, entry) : entry;
            }
        }
    }

    /// <summary>Returns all entries and clears the buffer.</summary>
    public ImmutableArray<PushResponseStats> Drain()
    {
        lock (_lock)
        {
            ImmutableArray<PushResponseStats> taken = [.. _sums.Values];
            _sums.Clear();
            return taken;
        }
    }
}
