namespace Actors.Meetings;

/// <inheritdoc cref="IHandOverGrain"/>
internal sealed class HandOverGrain(
    [PersistentState("hand-over")] IPersistentState<HandOverIntent> state,
    ILogger<HandOverGrain> logger
) : DurableWorkGrain<HandOverIntent>(state, logger), IHandOverGrain
{
    private const int MaxPending = 2 * AppointmentStore.MaxResults;
    private const int BatchSize = 20;

    public async Task<bool> StartAsync(ImmutableArray<HandOverItem> items)
    {
        var current = Intent is { Pending.IsEmpty: false } unfinished ? unfinished : new HandOverIntent([], 0, 0);
        var next = current with { Pending = [.. items.Union(current.Pending)] };
        if (next.Pending.Length > MaxPending)
        {
            return false;
        }

        await BeginAsync(next);
        ContinueInBackground();
        return true;
    }

    public Task<HandOverProgress?> GetProgressAsync() => Task.FromResult(Intent?.ToProgress(Status));

    protected override bool IsResult(HandOverIntent intent) => intent.Pending.IsEmpty;

    protected override async Task<NextStep> StepAsync(HandOverIntent intent, CancellationToken cancellationToken)
    {
        var batch = intent.Pending.Take(BatchSize).ToList();
        var outcomes = new Dictionary<HandOverItem, LinkStatus>();
        await ProcessItemsAsync(batch, AssignAsync, cancellationToken);

        // Failed meetings go to the end, so that they do not hold up the others.
        var done = outcomes.Values.Count(status => status is LinkStatus.Done);
        var next = new HandOverIntent(
            [.. intent.Pending.Skip(BatchSize), .. batch.Except(outcomes.Keys)],
            intent.Done + done,
            intent.Skipped + outcomes.Count - done
        );
        await CheckpointAsync(next);
        if (IsResult(next))
        {
            return NextStep.None;
        }

        return outcomes.Count > 0 ? NextStep.Now : NextStep.Later;

        async Task AssignAsync(HandOverItem item)
        {
            ActorContext.Set(item.Actor);
            ActorContext.SetOperation(ParentOperation.HandOver);
            outcomes[item] = await GrainFactory.GetMeetingGrain(item.Meeting).AssignHostAsync(item.Command);
        }
    }
}

/// <summary>The meetings that are still to be handed over. Once there are none, only the counts remain.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.hand-over-intent")]
internal sealed record HandOverIntent(ImmutableArray<HandOverItem> Pending, int Done, int Skipped)
{
    public HandOverProgress ToProgress(WorkStatus status) => new(new(status, Done, Done + Pending.Length), Skipped);
}
