namespace Actors.Api.Tallying.Attendees;

/// <summary>
/// Runs queries on the lists of attendees and conflicts, after bringing them up to date with the scan log.
/// </summary>
internal sealed class AttendeeListReader(
    AttendanceStore store,
    AttendanceIndex index,
    EntryRulesLookup rules,
    ReadinessService readiness,
    PollCache cache,
    IOptions<TallyingOptions> options,
    CampaignActions actions,
    TimeProvider time
)
{
    private static readonly TimeSpan s_catchUpRetryDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_largeCatchUpLifetime = TimeSpan.FromSeconds(30);

    /// <summary>Checks the caller's scope and the campaign, and validates the filters against its rules.</summary>
    public async Task<AttendeeFilter> CreateFilterAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        string defaultStatus = AttendeeStatuses.All
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var filter = filters.ToFilter(await rules.GetCurrentAsync(slug), time.GetUtcNow(), defaultStatus);
        return await NarrowAsync(caller, slug, filter, filters.Finding);
    }

    /// <summary>Limits a filter to the tickets of a readiness finding, if given.</summary>
    public async Task<AttendeeFilter> NarrowAsync(Caller caller, string slug, AttendeeFilter filter, string? findingId)
    {
        if (string.IsNullOrEmpty(findingId))
        {
            return filter;
        }

        return filter with
        {
            Selection = await readiness.SelectAsync(caller, slug, findingId),
        };
    }

    public async Task<T> ReadFilteredAsync<T>(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        Func<T, TimeSpan>? getLifetime,
        Func<AttendeeFilter, CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        var filter = await CreateFilterAsync(caller, slug, filters);
        return await ReadCachedAsync(
            caller,
            slug,
            filters,
            getLifetime,
            cancel => read(filter, cancel),
            cancellationToken
        );
    }

    /// <summary>Runs a query that can read every attendee, however small its result is.</summary>
    public async Task<T> ReadWholeEventAsync<T>(
        Caller caller,
        string slug,
        object key,
        TimeSpan largeEventLifetime,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var isLarge = await IsLargeAsync(caller, slug, cancellationToken);
        var lifetime = isLarge ? largeEventLifetime : PollCache.DefaultLifetime;
        return await ReadCachedAsync(caller, slug, key, _ => lifetime, read, cancellationToken);
    }

    public async Task<T> ReadCachedAsync<T>(
        Caller caller,
        string slug,
        object? key,
        Func<T, TimeSpan>? getLifetime,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await cache.ReadAsync(
            caller,
            (slug, key),
            getLifetime,
            async cancel =>
            {
                await UpdateListsAsync(caller, slug, cancel);
                return await read(cancel);
            },
            cancellationToken
        );
    }

    /// <summary>Brings the lists up to date. A console does not wait, because its page tries again.</summary>
    /// <exception cref="ProblemException">The lists are still incomplete.</exception>
    public async Task CatchUpAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        await UpdateListsAsync(caller, slug, cancellationToken);
    }

    /// <summary>Returns whether a query that reads every attendee delays scans noticeably.</summary>
    public async Task<bool> IsLargeEventAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await IsLargeAsync(caller, slug, cancellationToken);
    }

    /// <exception cref="ProblemException">The lists are still incomplete after the configured timeout.</exception>
    public Task WaitUntilCurrentAsync(string slug, CancellationToken cancellationToken) =>
        WaitForCurrentListsAsync(slug, options.Value.AttendeeListTimeout, cancellationToken);

    private Task UpdateListsAsync(Caller caller, string slug, CancellationToken cancellationToken) =>
        caller.IsConsole
            ? CatchUpForConsoleAsync(caller, slug, cancellationToken)
            : WaitUntilCurrentAsync(slug, cancellationToken);

    private Task<bool> IsLargeAsync(Caller caller, string slug, CancellationToken cancellationToken) =>
        cache.ReadAsync(
            caller,
            (slug, nameof(store.HasMoreThanAsync)),
            cancel => store.HasMoreThanAsync(slug, PollLifetimes.LargeEventSize, cancel),
            cancellationToken
        );

    /// <summary>
    /// Makes one attempt to bring the lists up to date. If it fails, the page says that the list is being updated.
    /// </summary>
    /// <remarks>
    /// Each attempt is a write that scans must wait for. In a large event, all console queries therefore share one
    /// attempt for a while, and rely on the background job in between. A console user's change ends the sharing.
    /// </remarks>
    private async Task CatchUpForConsoleAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        var isLarge = await IsLargeAsync(caller, slug, cancellationToken);
        await (
            isLarge
                ? cache.ReadAsync(
                    caller,
                    (slug, nameof(index.TryCatchUpAsync)),
                    s_largeCatchUpLifetime,
                    TryOnceAsync,
                    cancellationToken
                )
                : TryOnceAsync(cancellationToken)
        );

        async Task<bool> TryOnceAsync(CancellationToken cancel)
        {
            await WaitForCurrentListsAsync(slug, TimeSpan.Zero, cancel);
            return true;
        }
    }

    /// <summary>
    /// Waits until the lists of attendees and conflicts are up to date. Each attempt indexes a bounded part of the
    /// backlog, unless the background job is already doing so. There is one attempt even if the timeout is zero.
    /// </summary>
    /// <exception cref="ProblemException">The lists are still incomplete after the timeout.</exception>
    private async Task WaitForCurrentListsAsync(string slug, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        while (!await index.TryCatchUpAsync(slug, cancellationToken))
        {
            if (time.GetElapsedTime(startedAt) >= timeout)
            {
                throw new ProblemException(TallyProblems.AttendeeListUpdating);
            }

            await Task.Delay(s_catchUpRetryDelay, time, cancellationToken);
        }
    }
}
