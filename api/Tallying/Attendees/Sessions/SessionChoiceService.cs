namespace Actors.Api.Tallying.Attendees;

/// <summary>Lists the sessions that staff can choose in a form or a filter.</summary>
internal sealed class SessionChoiceService(
    EventSessionStore sessions,
    SessionAttendanceStore attendance,
    EntryRulesLookup rules,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>A year of weekly sessions fits in one list.</summary>
    private const int MaxListed = 60;

    private const int MaxPerDay = 500;

    /// <summary>Checks a session that an address names. It may have been deleted since.</summary>
    public async Task<bool> ExistsAsync(Caller caller, string slug, Guid id, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await sessions.FindAsync(slug, id, cancellationToken) is not null;
    }

    /// <summary>Returns all sessions if they are few, else those of a day or the next ones.</summary>
    /// <param name="chosenId">A session to include in any case.</param>
    public async Task<SessionChoices> ListAsync(
        Caller caller,
        string slug,
        DateOnly? day,
        Guid? chosenId,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.OrDesk | Needs.Exists);
        var details = (await rules.GetCurrentAsync(slug)).Event;
        var always = new TimeWindow(DateTimeOffset.UnixEpoch, DateTimeOffset.MaxValue);
        var listed = await sessions.ListAsync(slug, always, MaxListed + 1, cancellationToken);
        var isPartial = listed.Length > MaxListed;
        if (isPartial && day is { } date)
        {
            var period = ZoneDays.GetPeriod(details, TimeOnly.MinValue, date);
            listed = await sessions.ListAsync(slug, period, MaxPerDay, cancellationToken);
        }
        else if (isPartial)
        {
            listed = await sessions.ListNextAsync(slug, time.GetUtcNow(), MaxListed, cancellationToken);
        }

        if (await sessions.FindAsync(slug, chosenId, cancellationToken) is not { } chosen)
        {
            return new(details, listed, isPartial, Chosen: null);
        }

        var withChosen = listed.Contains(chosen) ? listed : listed.Insert(0, chosen);
        return new(details, withChosen, isPartial, chosen);
    }

    /// <summary>Returns what a form proposes for tickets without a session.</summary>
    public async Task<ScopeProposal> GetProposalAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.OrDesk | Needs.Exists);
        var next = await sessions.ListNextAsync(slug, time.GetUtcNow(), ScopeProposal.SampleSize, cancellationToken);
        return ScopeProposal.Create(next, (await rules.GetCurrentAsync(slug)).Event);
    }

    /// <summary>Returns the first day from today on that has a session, or null if a list can show all days.</summary>
    public async Task<DateOnly?> FindDefaultDayAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var now = time.GetUtcNow();
        var current = await rules.GetCurrentAsync(slug);
        var today = ZoneDays.GetDay(current, current.Zones[0], now);
        var morning = ZoneDays.GetPeriod(current, current.Zones[0], today).From;
        if (await sessions.ListNextAsync(slug, morning, limit: 1, cancellationToken) is not [var next])
        {
            return null;
        }

        var day = next.Start < morning ? today : ZoneDays.GetDay(current, current.Zones[0], next.Start);
        var before = new TimeWindow(DateTimeOffset.UnixEpoch, ZoneDays.GetPeriod(current, current.Zones[0], day).From);
        var earlier = await sessions.ListAsync(slug, before, MaxListed + 1, cancellationToken);

        // Without a day, a ticket for all dates would count as arrived for good after its first session.
        var needsDay =
            earlier.Length > MaxListed
            || (earlier.Length > 0 && await attendance.HasTicketsForAllDatesAsync(slug, now, cancellationToken));
        return needsDay ? day : null;
    }

    /// <summary>Returns the day from which the latest sessions fill one list, or null if all past ones fit in it.</summary>
    public async Task<DateOnly?> FindRecentStartAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var past = new TimeWindow(DateTimeOffset.UnixEpoch, time.GetUtcNow());
        var query = new ListQuery(Limit: MaxListed) { Sort = "start", Descending = true };
        var latest = await sessions.PageAsync(slug, past, query, cancellationToken);
        return latest.Total > MaxListed
            ? EventDays.GetDate(latest.Items[^1].Start, (await rules.GetCurrentAsync(slug)).Event)
            : null;
    }
}

/// <param name="IsPartial">Whether the event has too many sessions to list them all.</param>
internal sealed record SessionChoices(
    EventDetails Details,
    ImmutableArray<EventSession> Sessions,
    bool IsPartial,
    EventSession? Chosen
);
