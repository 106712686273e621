namespace Actors;

/// <inheritdoc cref="IAttemptCounterGrain"/>
// An attempt counts for up to two 10-minute windows, so the activation must stay in memory slightly longer than that.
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
