namespace Actors;

/// <inheritdoc cref="IAttemptCounterGrain"/>
// Keep an idle activation for 25 minutes, because a wrong guess affects the count for up to 20 minutes.
[CollectionAgeLimit(Minutes = 25)]
internal sealed class AttemptCounterGrain(TimeProvider time) : Grain, IAttemptCounterGrain
{
    private const int Capacity = 10_000;
    private readonly AttemptTable _failedAttempts = new(time, Capacity);

    public Task<AttemptTally> CountAsync(string caller) => Task.FromResult(_failedAttempts.GetCount(caller));

    public Task AddAsync(string caller)
    {
        _failedAttempts.Add(caller);
        return Task.CompletedTask;
    }
}
