namespace Actors.Notifications;

/// <inheritdoc cref="IPushStatisticsGrain"/>
internal sealed class PushStatisticsGrain(
    [PersistentState("push-statistics")] IPersistentState<PushStatisticsState> state,
    TimeProvider time
) : Grain, IPushStatisticsGrain
{
    /// <summary>How long statistics are kept: 24 full hours plus the current hour.</summary>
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
