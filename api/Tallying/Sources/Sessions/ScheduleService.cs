using Actors.Api.Repeats;

namespace Actors.Api.Tallying.Sources;

/// <summary>Lists and changes an event's sessions, for the console and the HTTP API.</summary>
internal sealed class ScheduleService(
    IGrainFactory grains,
    EventSessionStore store,
    TicketCountStore ticketCounts,
    SessionSeriesStore seriesStore,
    EntryRulesLookup rules,
    ScheduleStore schedules,
    ScheduleNotices notices,
    ChangeAudiences audiences,
    EventSites sites,
    MailServerProvider mailServer,
    CampaignActions actions,
    TimeProvider time
)
{
    private const Needs ToChange = Needs.Admin | Needs.Exists | Needs.Editable;

    private static readonly TimeSpan s_maxWait = TimeSpan.FromSeconds(10);

    public Task<AddedSessions> AddSessionsAsync(Caller caller, string slug, AddSessionsRequest request) =>
        actions.RunAsync(caller, TallyAudit.AddSessions, slug, ToChange, async _ =>
        {
            var (times, series) = request.ToSessions(await rules.GetTimeZoneAsync(slug));
            return series is null
                ? await ToAddedAsync(slug, await grains.GetEventSessionsGrain(slug).AddAsync(times, request.Places))
                : await AddSeriesAsync(slug, series, times, adopted: []);
        });

    /// <summary>Adds the future sessions that a series would have with a later end. A retry adds none.</summary>
    public Task<AddedSessions> ExtendSeriesAsync(Caller caller, string slug, Guid id, ExtendSeriesRequest request) =>
        actions.RunAsync(caller, TallyAudit.ExtendSeries, slug, ToChange, $"{id}", async _ =>
        {
            var known = await ReadSeriesAsync(slug, CancellationToken.None);
            var (series, adopted) = known.Items.FirstOrDefault(item => item.Series.Id == id)
                ?? throw new ProblemException(ScheduleProblems.SeriesUnknown);
            if (request.LastDay.Year is <= 1970 or >= SessionRules.MaxYear)
            {
                throw ScheduleProblems.ForTime("lastDay");
            }

            var rule = series.Rule.LeaveOut(request.Except ?? []);
            var result = rule.GenerateAfter(series.LastOriginal, request.LastDay, time.GetUtcNow());
            if (result.Problem is { } problem)
            {
                return problem is RepeatProblem.Empty
                    ? AddedSessions.None
                    : throw ScheduleProblems.ForRule(problem, "lastDay");
            }

            var places = request.Places ?? (request.Unlimited ? null : series.Places);
            var extended = new SessionSeries(id, rule, result.Dates.Max(date => date.Original), places);
            return await AddSeriesAsync(slug, extended, result.GetTimes(), adopted);
        });

    /// <summary>Moves or resizes a session, and waits a few seconds for its tickets to follow.</summary>
    public Task<EventSessionView> ChangeSessionAsync(
        Caller caller,
        string slug,
        Guid id,
        ChangeSessionRequest request
    ) => actions.RunAsync(caller, TallyAudit.ChangeSession, slug, ToChange, $"{id}", async _ =>
        {
            var change = request.ToChange(await GetSessionAsync(slug, id), await rules.GetTimeZoneAsync(slug));
            var site = await sites.ChooseAsync(caller, slug, TallyScopes.Admin);
            var grain = grains.GetEventSessionsGrain(slug);
            var outcome = await grain.ChangeAsync(id, change with { Site = site });
            ScheduleProblems.ThrowIfRejected(outcome.Status);
            if (change.Times is not null)
            {
                await WorkPolling.WaitAsync(grain.GetProgressAsync, s_maxWait);
            }

            return (await ToViewsAsync(slug, new(outcome.Sessions, Total: 1), CancellationToken.None)).Items[0];
        });

    /// <summary>Returns what resizing would do to sessions, in order. It skips ended and called-off ones.</summary>
    /// <param name="places">Null for no limit.</param>
    public async Task<IReadOnlyList<ResizedSession>> PreviewResizeAsync(
        Caller caller,
        string slug,
        IReadOnlyList<Guid> ids,
        int? places,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists);
        var found = await store.FindManyAsync(slug, ids.Cast<Guid?>(), cancellationToken);
        var open = found.Values.Where(session => !session.IsCalledOff && time.GetUtcNow() < session.End).ToList();
        ImmutableArray<Guid> openIds = [.. open.Select(session => session.Id)];
        var grain = grains.GetSignUpGrain(slug);
        var before = await grain.GetSessionPlacesAsync(openIds);
        var after = await grain.PreviewResizeAsync(openIds, places);
        return
        [
            .. open.Where(session => before.ContainsKey(session.Id) && after.ContainsKey(session.Id))
                .OrderBy(session => session.Start)
                .Select(session => ResizedSession.From(session, before[session.Id].Total, after[session.Id].Total)),
        ];
    }

    public Task<CalledOffSessions> CallOffSessionAsync(Caller caller, string slug, Guid id, CallOffRequest request) =>
        actions.RunAsync(caller, TallyAudit.CallOffSession, slug, ToChange, $"{id}", _ =>
            CallOffAsync(caller, slug, [id], request)
        );

    public Task<CalledOffSessions> CallOffSessionsAsync(Caller caller, string slug, CallOffSessionsRequest request) =>
        actions.RunAsync(caller, TallyAudit.CallOffSession, slug, ToChange, async _ =>
        {
            ProblemException.ThrowIfInvalid(request);
            return await CallOffAsync(
                caller,
                slug,
                [.. request.SessionIds],
                new(request.Text, request.NotifyNotChosen)
            );
        });

    public Task<WorkProgress> CallOffEventAsync(Caller caller, string slug, CallOffRequest request) =>
        actions.RunAsync(caller, TallyAudit.CallOffEvent, slug, ToChange, async _ =>
        {
            ProblemException.ThrowIfInvalid(request);
            var site = await sites.ChooseAsync(caller, slug, TallyScopes.Admin);
            var grain = grains.GetEventSessionsGrain(slug);
            var outcome = await grain.CallOffAsync(id: null, site, request.GetPlainText());
            ScheduleProblems.ThrowIfRejected(outcome.Status);
            return await WorkPolling.WaitAsync(grain.GetProgressAsync, s_maxWait);
        });

    public Task<DeletedSessions> DeleteSessionAsync(Caller caller, string slug, Guid id) =>
        actions.RunAsync(caller, TallyAudit.DeleteSessions, slug, ToChange, $"{id}", async _ =>
        {
            var session = await GetSessionAsync(slug, id);
            var count = await grains.GetEventSessionsGrain(slug).DeleteUnusedAsync(new(session.Start, session.End), id);
            return count > 0 ? new DeletedSessions(count) : throw new ProblemException(ScheduleProblems.InUse);
        });

    public Task<DeletedSessions> DeleteUnusedSessionsAsync(Caller caller, string slug, DeleteSessionsRequest request) =>
        actions.RunAsync(caller, TallyAudit.DeleteSessions, slug, ToChange, async _ =>
        {
            ProblemException.ThrowIfInvalid(request);
            var period = await ParsePeriodAsync(slug, request.From, request.To);
            return new DeletedSessions(await grains.GetEventSessionsGrain(slug).DeleteUnusedAsync(period, id: null));
        });

    /// <summary>Returns how many sessions <see cref="DeleteUnusedSessionsAsync"/> would delete.</summary>
    public async Task<int> CountUnusedAsync(
        Caller caller,
        string slug,
        DeleteSessionsRequest request,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists);
        var period = await ParsePeriodAsync(slug, request.From, request.To);
        return await schedules.CountUnusedAsync(slug, period, cancellationToken);
    }

    /// <param name="ids">The sessions. Null stands for the whole event.</param>
    public async Task<ScheduleAudience> CountAudienceAsync(
        Caller caller,
        string slug,
        IReadOnlyList<Guid?> ids,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists);
        var known = await store.FindManyAsync(slug, ids, cancellationToken);
        if (!ids.OfType<Guid>().All(known.ContainsKey))
        {
            throw new ProblemException(TallyProblems.SessionUnknown);
        }

        var people = ids.Contains(null)
            ? await notices.ListAudienceAsync(slug, ScheduleNoticeKind.CalledOff, sessionId: null, cancellationToken)
            : await audiences.ListAsync(slug, known.Values, await rules.GetCurrentAsync(slug), cancellationToken);
        return ScheduleAudience.Count(people, hasMailServer: mailServer.Current.Host is not null);
    }

    public async Task<WorkProgress> GetProgressAsync(Caller caller, string slug)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await grains.GetEventSessionsGrain(slug).GetProgressAsync();
    }

    /// <summary>Returns the stored and the proposed series, in the order of their last days.</summary>
    public async Task<EventSeries> ListSeriesAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists);
        return await ReadSeriesAsync(slug, cancellationToken);
    }

    public async Task<EventSessionView> GetAsync(
        Caller caller,
        string slug,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var session = await GetSessionAsync(slug, id);
        return (await ToViewsAsync(slug, new([session], Total: 1), cancellationToken)).Items[0];
    }

    /// <summary>Returns the session that starts last, or null if the event has none.</summary>
    public async Task<EventSessionView?> FindLastAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        var query = new ListQuery(Limit: 1) { Sort = "start", Descending = true };
        var page = await ListAsync(caller, slug, from: null, to: null, query, cancellationToken);
        return page.Items is [var last] ? last : null;
    }

    /// <summary>Lists the sessions that overlap a period. Its limits are ISO 8601 dates or times, or null.</summary>
    public async Task<ListPage<EventSessionView>> ListAsync(
        Caller caller,
        string slug,
        string? from,
        string? to,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var page = await store.PageAsync(slug, await ParsePeriodAsync(slug, from, to), query, cancellationToken);
        return await ToViewsAsync(slug, page, cancellationToken);
    }

    private async Task<AddedSessions> AddSeriesAsync(
        string slug,
        SessionSeries series,
        ImmutableArray<TimeWindow> times,
        ImmutableArray<Guid> adopted
    )
    {
        var dates = times.Select(window => new NewSession(window, series.Places));
        return await ToAddedAsync(
            slug,
            await grains.GetEventSessionsGrain(slug).AddSeriesAsync(series, [.. dates], adopted)
        );
    }

    private async Task<EventSeries> ReadSeriesAsync(string slug, CancellationToken cancellationToken)
    {
        var stored = await seriesStore.ListAsync(slug, cancellationToken);
        var others = await store.ListWithoutSeriesAsync(slug, RepeatGenerator.MaxTimes + 1, cancellationToken);
        var zone = await rules.GetTimeZoneAsync(slug);
        List<ExtendableSeries> proposed =
            others.Length > RepeatGenerator.MaxTimes ? [] : [.. ExtendableSeries.Propose(others, zone)];
        var all = stored
            .Select(series => new ExtendableSeries(series, Adopted: []))
            .UnionBy(proposed, item => item.Series.Id);
        return new([.. all.OrderBy(item => item.LastDay)], HasOtherSessions: proposed.Count == 0 && !others.IsEmpty);
    }

    private async Task<CalledOffSessions> CallOffAsync(
        Caller caller,
        string slug,
        ImmutableArray<Guid> ids,
        CallOffRequest request
    )
    {
        ProblemException.ThrowIfInvalid(request);
        var site = await sites.ChooseAsync(caller, slug, TallyScopes.Admin);
        var grain = grains.GetEventSessionsGrain(slug);

        // Afterwards, the tickets are revoked and the waiting list is gone.
        var audience = await CountAudienceAsync(caller, slug, [.. ids.Cast<Guid?>()], CancellationToken.None);
        var outcome = await grain.CallOffSessionsAsync(ids, site, request.GetPlainText(), request.NotifyNotChosen);
        ScheduleProblems.ThrowIfRejected(outcome.Status);
        await WorkPolling.WaitAsync(grain.GetProgressAsync, s_maxWait);
        return new(
            outcome.Sessions.Length,
            audience.HasMailServer ? audience.GetEmails(request.NotifyNotChosen) : 0,
            audience.GetWithoutAddress(request.NotifyNotChosen)
        );
    }

    private async Task<EventSession> GetSessionAsync(string slug, Guid id) =>
        await store.FindAsync(slug, id, CancellationToken.None)
        ?? throw new ProblemException(TallyProblems.SessionUnknown);

    private async Task<TimeWindow> ParsePeriodAsync(string slug, string? from, string? to)
    {
        var timeZone = await rules.GetTimeZoneAsync(slug);
        var period = new OwnValidity(
            Times.TryParse(from, timeZone, out var start) ? start : throw ScheduleProblems.ForTime(nameof(from)),
            Times.TryParseEnd(to, timeZone, out var end) ? end : throw ScheduleProblems.ForTime(nameof(to))
        );
        return period.ToWindow();
    }

    private async Task<AddedSessions> ToAddedAsync(string slug, ScheduleOutcome outcome)
    {
        ScheduleProblems.ThrowIfRejected(outcome.Status);
        var views = await ToViewsAsync(slug, new(outcome.Sessions, outcome.Sessions.Length), CancellationToken.None);
        return new(views, outcome.AddedCount);
    }

    private async Task<ListPage<EventSessionView>> ToViewsAsync(
        string slug,
        ListPage<EventSession> page,
        CancellationToken cancellationToken
    )
    {
        var tickets = await ticketCounts.CountBySessionAsync(page.Items, cancellationToken);
        var places = await grains.GetSignUpGrain(slug).GetSessionPlacesAsync([.. page.Items.Select(item => item.Id)]);
        return page.Select(session =>
            EventSessionView.From(session, tickets.GetValueOrDefault(session.Id), places.GetValueOrDefault(session.Id))
        );
    }
}
