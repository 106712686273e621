namespace Actors.Api.Tallying.Attendees;

/// <summary>Reports on the attendance of an event's sessions.</summary>
internal sealed class SessionAttendanceService(
    SessionAttendanceStore store,
    AttendeeListReader lists,
    EntryRulesLookup rules,
    RegisterLimiter limiter,
    TimeProvider time
)
{
    /// <inheritdoc cref="SessionAttendanceStore.FindCurrentOrNextAsync"/>
    public Task<SessionAttendance?> FindCurrentOrNextAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    ) =>
        lists.ReadCachedAsync(
            caller,
            slug,
            nameof(FindCurrentOrNextAsync),
            getLifetime: null,
            async cancel =>
                await store.FindCurrentOrNextAsync(slug, await rules.GetCurrentAsync(slug), time.GetUtcNow(), cancel),
            cancellationToken
        );

    /// <summary>Lists the sessions of a day or, without one, those that have started, latest first.</summary>
    /// <remarks>It derives a register, so no page may poll it.</remarks>
    public async Task<ListPage<SessionAttendance>> ListAsync(
        Caller caller,
        string slug,
        string? day,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var filter = await lists.CreateFilterAsync(caller, slug, new AttendeeQuery(Day: day));
        var window = filter.Day is { } date
            ? ZoneDays.GetPeriod(filter.Rules.Event, TimeOnly.MinValue, date)
            : new TimeWindow(DateTimeOffset.UnixEpoch, filter.Now);
        query = query with { Sort = "start", Descending = filter.Day is null };
        await lists.CatchUpAsync(caller, slug, cancellationToken);
        return await limiter.RunAsync(
            () => store.PageAsync(slug, filter.Rules, window, query, filter.Now, cancellationToken),
            cancellationToken
        );
    }
}
