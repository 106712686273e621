namespace Actors.Notifications;

/// <inheritdoc cref="IPushStatisticsGrain"/>
internal sealed class PushStatisticsGrain(
    [PersistentState("push-statistics")] IPersistentState<PushStatisticsState> state,
    TimeProvider time
) : Grain, IPushStatisticsGrain
{
    /// <summary>A day, and the hour that is under way.</summary>
    private static readonly TimeSpan Kept = TimeSpan.FromHours(25);

    private ImmutableArray<PushAnswers> Answers => state.State.Answers.IsDefault ? [] : state.State.Answers;

    public Task AddAsync(ImmutableArray<PushAnswers> answers) =>
        this.StoreAsync(
            state,
            new PushStatisticsState { Answers = AnswerSums.Of(Answers.Concat(answers), time.GetUtcNow() - Kept) }
        );

    public Task<ImmutableArray<PushAnswers>> ReadAsync(DateTimeOffset since) =>
        Task.FromResult(AnswerSums.Of(Answers, since));
}

/// <summary>The statistics' row: a day of sums, a few for each push service and hour.</summary>
[GenerateSerializer, Alias("actors.notifications.push-statistics-state")]
internal sealed class PushStatisticsState
{
    /// <summary>By service, then hour, then status.</summary>
    [Id(0)]
    public ImmutableArray<PushAnswers> Answers { get; set; }
}

internal static class AnswerSums
{
    /// <summary>One sum for each service, hour and status, of the hours that began at or after a time.</summary>
    public static ImmutableArray<PushAnswers> Of(IEnumerable<PushAnswers> answers, DateTimeOffset since) =>
        [
            .. from answer in answers
            where answer.Hour >= since
            group answer by (answer.Service, answer.Hour, answer.Status) into same
            orderby same.Key.Service, same.Key.Hour, same.Key.Status
            select same.Aggregate(Add),
        ];

    public static PushAnswers Add(PushAnswers one, PushAnswers other) =>
        one with
        {
            Count = one.Count + other.Count,
            Took = one.Took + other.Took,
            Longest = one.Longest > other.Longest ? one.Longest : other.Longest,
        };
}

/// <summary>What push services answered to this process and the statistics were not told yet: seconds of it, which end with the process.</summary>
internal sealed class AnswerTally(TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(string Service, DateTimeOffset Hour, int Status), PushAnswers> _sums = [];

    public void Add(string service, int status, TimeSpan took)
    {
        var now = time.GetUtcNow();
        var hour = new DateTimeOffset(now.Ticks - now.Ticks % TimeSpan.TicksPerHour, TimeSpan.Zero);
        Add([new PushAnswers(service, hour, status, Count: 1, took, took)]);
    }

    /// <summary>Adds sums; those too that were taken and could not be told.</summary>
    public void Add(ImmutableArray<PushAnswers> answers)
    {
        lock (_lock)
        {
            foreach (var answer in answers)
            {
                var key = (answer.Service, answer.Hour, answer.Status);
                _sums[key] = _sums.TryGetValue(key, out var sum) ? AnswerSums.Add(sum, answer) : answer;
            }
        }
    }

    /// <summary>All sums; from now on it begins anew.</summary>
    public ImmutableArray<PushAnswers> Take()
    {
        lock (_lock)
        {
            ImmutableArray<PushAnswers> taken = [.. _sums.Values];
            _sums.Clear();
            return taken;
        }
    }
}
