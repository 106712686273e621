namespace Actors.Api.Tallying.Reports;

/// <summary>Tells the console which events are running or upcoming, and how they are doing.</summary>
/// <remarks>Open consoles share the results through <see cref="PollCache"/>.</remarks>
internal sealed class EventOverviewService(
    IGrainFactory grains,
    CampaignOverviewStore store,
    EventTotalsReader figures,
    EntryRulesLookup rules,
    ReaderService readers,
    SampleEventService samples,
    PollCache cache,
    PublicOptions publicOptions,
    CampaignActions actions,
    TimeProvider time
)
{
    private const int MaxCurrentEvents = 10;
    private const int MaxScanners = 1_000;

    /// <summary>A phone whose screen is locked for a moment does not need attention.</summary>
    private static readonly TimeSpan s_minOfflineTime = TimeSpan.FromMinutes(2);

    /// <summary>Returns at most ten running and upcoming events that the caller may read, running ones first.</summary>
    public async Task<IReadOnlyList<EventOverview>> ListCurrentAsync(Caller caller, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var current = Sort(await ListCachedAsync(caller, cancellationToken), now)
            .TakeWhile(schedule => schedule.GetPhase(now) <= CampaignPhase.Upcoming)
            .Take(MaxCurrentEvents);
        var overviews = new List<EventOverview>();
        foreach (var schedule in current)
        {
            if (await FindOverviewAsync(caller, schedule, now, cancellationToken) is { } overview)
            {
                overviews.Add(overview);
            }
        }

        return overviews;
    }

    /// <summary>Returns whether there is an event other than the sample.</summary>
    public async Task<bool> AnyOwnEventExistsAsync(CancellationToken cancellationToken) =>
        await store.AnyCampaignExistsAsync(except: await samples.FindSlugAsync(cancellationToken), cancellationToken);

    /// <summary>Returns whether an event that the caller may read is running.</summary>
    public async Task<bool> IsAnyRunningAsync(Caller caller, CancellationToken cancellationToken) =>
        (await ListRunningSlugsAsync(caller, cancellationToken)).Any(slug => caller.HasScope(TallyScopes.Read, slug));

    public async Task<bool> IsRunningAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        return (await ListRunningSlugsAsync(caller, cancellationToken)).Contains(slug);
    }

    /// <summary>Returns a page of the caller's events, and how many of the caller's events are in each phase.</summary>
    /// <param name="phase">The phase to list, or null for all events that are not archived.</param>
    public async Task<(ListPage<EventLine> Page, Dictionary<CampaignPhase, int> Counts)> ListEventsAsync(
        Caller caller,
        ListQuery query,
        CampaignPhase? phase,
        CancellationToken cancellationToken
    )
    {
        actions.AuthorizeForAnyCampaign(caller, Needs.Read);
        var now = time.GetUtcNow();
        var all = await store.ListSchedulesAsync(publicOptions.Zone.Id, cancellationToken);
        var readable = all.Where(schedule => caller.HasScope(TallyScopes.Read, schedule.Slug)).ToList();
        var page = Sort(readable, now)
            .Where(schedule => phase is null ? !schedule.IsArchived : schedule.GetPhase(now) == phase)
            .Page(
                query,
                schedule => $"{schedule.Name} {schedule.Slug} {schedule.Details.Venue}",
                ("name", schedule => schedule.Name),
                ("date", schedule => schedule.Details.StartDate ?? schedule.Details.EndDate)
            );
        var lines = new List<EventLine>();
        foreach (var schedule in page.Items)
        {
            var totals = await figures.GetTotalsAsync(caller, schedule, now, cancellationToken);
            var today = await figures.FindTodayAsync(caller, schedule, now, cancellationToken);
            var omitsEarlierSessions = schedule.FindTotalsStart(now) is not null;
            lines.Add(new EventLine(schedule, schedule.GetPhase(now), totals, today, omitsEarlierSessions));
        }

        var counts = readable.CountBy(schedule => schedule.GetPhase(now)).ToDictionary();
        return (new ListPage<EventLine>(lines, page.Total), counts);
    }

    /// <summary>Returns the scanners that went quiet in the last hours, the most recent first.</summary>
    internal static List<OfflineScanner> FindOfflineScanners(IEnumerable<ReaderLine> scanners, DateTimeOffset now) =>
        [
            .. scanners
                .Where(scanner => scanner.Status == "offline")
                .Where(scanner => now - scanner.LastSeen >= s_minOfflineTime)
                .Where(scanner => now - scanner.LastSeen < CampaignSchedule.ActivityWindow)
                .OrderByDescending(scanner => scanner.LastSeen)
                .Select(scanner => new OfflineScanner(scanner.Name, scanner.LastSeen.GetValueOrDefault())),
        ];

    /// <summary>Sorts by phase. Upcoming events are soonest first, and all others are latest first.</summary>
    private static IOrderedEnumerable<CampaignSchedule> Sort(
        IEnumerable<CampaignSchedule> schedules,
        DateTimeOffset now
    ) =>
        schedules
            .OrderBy(schedule => schedule.GetPhase(now))
            .ThenBy(schedule =>
            {
                var first = schedule.Details.StartDate ?? schedule.Details.EndDate;
                if (schedule.GetPhase(now) == CampaignPhase.Upcoming)
                {
                    return (first ?? DateOnly.MaxValue).DayNumber;
                }

                var lastUse = schedule.LastScanAt ?? schedule.CreatedAt;
                return -(first ?? DateOnly.FromDateTime(lastUse.UtcDateTime)).DayNumber;
            });

    private async Task<List<CampaignSchedule>> ListCachedAsync(Caller caller, CancellationToken cancellationToken)
    {
        if (!caller.HasScopeForAnyCampaign(TallyScopes.Read))
        {
            return [];
        }

        var all = await cache.ReadAsync(
            caller,
            nameof(ListCachedAsync),
            cancel => store.ListSchedulesAsync(publicOptions.Zone.Id, cancel).AsTask(),
            cancellationToken
        );
        return [.. all.Where(schedule => caller.HasScope(TallyScopes.Read, schedule.Slug))];
    }

    /// <summary>Returns the running events of all callers. The caller checks the scope for each of them.</summary>
    private async Task<HashSet<string>> ListRunningSlugsAsync(Caller caller, CancellationToken cancellationToken)
    {
        if (!caller.HasScopeForAnyCampaign(TallyScopes.Read))
        {
            return [];
        }

        return await cache.ReadAsync(
            caller,
            nameof(ListRunningSlugsAsync),
            async cancel =>
            {
                var all = await store.ListSchedulesAsync(publicOptions.Zone.Id, cancel);
                var now = time.GetUtcNow();
                return all.Where(schedule => schedule.GetPhase(now) == CampaignPhase.Running)
                    .Select(schedule => schedule.Slug)
                    .ToHashSet(StringComparer.Ordinal);
            },
            cancellationToken
        );
    }

    /// <returns>Null if the event has just been deleted.</returns>
    private async Task<EventOverview?> FindOverviewAsync(
        Caller caller,
        CampaignSchedule schedule,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (await grains.GetCampaignGrain(schedule.Slug).GetCountersAsync() is not { } counters)
        {
            return null;
        }

        var totals = await figures.GetTotalsAsync(caller, schedule, now, cancellationToken);
        var query = new ListQuery(Limit: MaxScanners);
        var scanners = (await readers.ListReadersAsync(caller, schedule.Slug, query, cancellationToken)).Items;
        var isRunning = schedule.GetPhase(now) == CampaignPhase.Running;
        var session = await figures.FindSessionAsync(caller, schedule, now, cancellationToken);
        return new EventOverview(
            schedule.Slug,
            schedule.Name,
            schedule.Details,
            await rules.GetCurrentAsync(schedule.Slug),
            isRunning,
            totals.Attendees,
            totals.CheckedIn,
            session is { Expected: > 0 }
                ? null
                : await figures.FindTodayAsync(caller, schedule, now, cancellationToken),
            counters.Inside,
            scanners.Count(scanner => scanner.Status != "ended"),
            scanners.Count(scanner => scanner.Status == "online"),
            isRunning ? FindOfflineScanners(scanners, now) : [],
            totals.OpenConflicts,
            totals.FailedEmails,
            session
        );
    }
}
