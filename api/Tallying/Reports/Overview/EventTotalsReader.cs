namespace Actors.Api.Tallying.Reports;

/// <summary>Reads an event's figures for overviews. The caller checks the scope.</summary>
internal sealed class EventTotalsReader(
    CampaignOverviewStore store,
    AttendanceStore attendees,
    SessionAttendanceStore sessions,
    AttendanceIndex index,
    EntryRulesLookup rules,
    PollCache cache
)
{
    /// <summary>Counting reads every attendee, and the totals of a past event rarely change.</summary>
    private static readonly TimeSpan s_pastTotalsLifetime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_largeTotalsLifetime = TimeSpan.FromSeconds(10);

    public Task<CampaignTotals> GetTotalsAsync(
        Caller caller,
        CampaignSchedule schedule,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var slug = schedule.Slug;
        if (schedule.GetPhase(now) > CampaignPhase.Upcoming)
        {
            return cache.ReadAsync(
                caller,
                (slug, s_pastTotalsLifetime),
                s_pastTotalsLifetime,
                cancel => store.GetTotalsAsync(slug, cancel),
                cancellationToken
            );
        }

        return cache.ReadAsync<CampaignTotals>(
            caller,
            slug,
            totals => PollLifetimes.GetLifetime(totals.Attendees, s_largeTotalsLifetime),
            async cancel =>
            {
                // An overview is still useful while the attendee list is behind, so do not wait for it.
                await index.TryCatchUpAsync(slug, cancel);
                return await store.GetTotalsAsync(slug, cancel, schedule.FindTotalsStart(now));
            },
            cancellationToken
        );
    }

    /// <inheritdoc cref="SessionAttendanceStore.FindCurrentOrNextAsync"/>
    public async Task<SessionAttendance?> FindSessionAsync(
        Caller caller,
        CampaignSchedule schedule,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        schedule.Details.HasSessions
            ? await cache.ReadAsync(
                caller,
                (schedule.Slug, nameof(FindSessionAsync)),
                async cancel =>
                    await sessions.FindCurrentOrNextAsync(
                        schedule.Slug,
                        await rules.GetCurrentAsync(schedule.Slug),
                        now,
                        cancel
                    ),
                cancellationToken
            )
            : null;

    /// <summary>Returns today's figures during an event of several days, or else null.</summary>
    /// <remarks>Read the totals first, because that brings the index up to date.</remarks>
    public async Task<Attendance?> FindTodayAsync(
        Caller caller,
        CampaignSchedule schedule,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (schedule.GetPhase(now) != CampaignPhase.Running)
        {
            return null;
        }

        var current = await rules.GetCurrentAsync(schedule.Slug);
        if (ZoneDays.FindLiveDay(current, now) is not { } day)
        {
            return null;
        }

        return await cache.ReadAsync<Attendance>(
            caller,
            (schedule.Slug, day),
            today => PollLifetimes.GetLifetime(today.People, s_largeTotalsLifetime),
            cancel => attendees.GetAttendanceAsync(schedule.Slug, new AttendeeFilter(current, now, Day: day), cancel),
            cancellationToken
        );
    }
}
