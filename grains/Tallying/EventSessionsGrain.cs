namespace Actors.Tallying;

/// <inheritdoc cref="IEventSessionsGrain"/>
/// <remarks>
/// A command stores the intent, changes the sessions in one write, and answers. A pass over the affected tickets
/// follows. It is repeated a minute later, for the saves that had read a session before it changed.
/// </remarks>
[CampaignPlacement]
[GrainType("eventschedule")]
internal sealed class EventSessionsGrain(
    [PersistentState("event-schedule-intent")] IPersistentState<ScheduleIntent> state,
    EventSessionStore sessions,
    SessionWriter writer,
    SessionRunStore runs,
    ScheduleStore store,
    TicketStore ticketStore,
    Tickets tickets,
    ScheduleNotices notices,
    ChangeAudiences audiences,
    CertificateSecrets secrets,
    TimeProvider time,
    ILogger<EventSessionsGrain> logger
) : DurableWorkGrain<ScheduleIntent>(state, logger), IEventSessionsGrain
{
    private const int TicketsPerStep = 200;

    /// <summary>Longer than a grain call may take, and short enough to be over at the next reminder.</summary>
    private static readonly TimeSpan s_repeatDelay = TimeSpan.FromSeconds(45);

    /// <summary>The pass that is under way, or null. After a crash, a new one finds the remaining tickets.</summary>
    private ScheduleFollowUp? _pass;
    private Queue<Guid[]> _batches = [];

    /// <summary>The tickets of the pass that must follow the session, and those whose stays may have to.</summary>
    private HashSet<Guid> _outdated = [];
    private HashSet<Guid> _entered = [];
    private WorkProgress _progress = new(WorkStatus.Running);

    /// <summary>Whether only the precautionary repeats are left, which users need not wait for.</summary>
    private bool _isUpToDate;

    private string Slug => this.GetId();

    private IEntryRulesGrain Rules => GrainFactory.GetEntryRulesGrain(Slug);

    public Task<ScheduleOutcome> AddAsync(ImmutableArray<TimeWindow> times, int? places) =>
        AddMissingAsync([.. times.Select(window => new NewSession(window, places))], series: null, adopted: []);

    public async Task<ScheduleOutcome> AddSeriesAsync(
        SessionSeries series,
        ImmutableArray<NewSession> dates,
        ImmutableArray<Guid> adopted
    )
    {
        var edited = (await sessions.ListEditedAsync(Slug, series.Id, CancellationToken.None)).ToLookup(session =>
            session.OriginalStart
        );
        var current = dates.Select(date =>
            edited[date.OriginalStart ?? date.Times.From].FirstOrDefault() is { } session
                ? date with
                {
                    Times = new(session.Start, session.End),
                }
                : date
        );
        return await AddMissingAsync([.. current], series, adopted);
    }

    public async Task<ScheduleOutcome> ChangeAsync(Guid id, SessionChange change)
    {
        if (await sessions.FindAsync(Slug, id, CancellationToken.None) is not { } current)
        {
            return new(ScheduleStatus.UnknownSession, []);
        }

        var times = change.Times ?? GetTimes(current);
        var places = change.Places is { } limit ? limit.Count : current.Places;
        if ((SessionRules.Validate([times], places) ?? await CheckEventAsync()) is { } problem)
        {
            return new(problem, []);
        }

        if (current.IsCalledOff)
        {
            return new(ScheduleStatus.CalledOff, []);
        }

        if ((await sessions.ListByTimesAsync(Slug, [times], CancellationToken.None)).Any(other => other.Id != id))
        {
            return new(ScheduleStatus.TimesTaken, []);
        }

        // An ended session loses its waiting list, which correcting a mistyped date would not bring back.
        if (times.Until <= time.GetUtcNow() && await HasOpenSignUpsAsync(id))
        {
            return new(ScheduleStatus.PeopleWaiting, []);
        }

        await BeginChangeAsync(change.Site);
        var changed = current with { Start = times.From, End = times.Until, Places = places };
        if (times != GetTimes(current))
        {
            await KeepPastAsync([GetTimes(current), times]);
        }

        await writer.ChangeAsync(changed, CancellationToken.None, change.NotifiesNotChosen);
        await PublishAsync();
        await GrainFactory.GetSignUpGrain(Slug).RefreshAsync();
        return await ReadOutcomeAsync(id);
    }

    public async Task<ScheduleOutcome> CallOffAsync(Guid? id, string site, string? text)
    {
        if (id is { } session)
        {
            return await CallOffSessionsAsync([session], site, text, notifiesNotChosen: true);
        }

        return await CheckEventAsync() is ScheduleStatus.CampaignClosed
            ? new(ScheduleStatus.CampaignClosed, [])
            : new(await CallOffEventAsync(site, text), []);
    }

    public async Task<ScheduleOutcome> CallOffSessionsAsync(
        ImmutableArray<Guid> ids,
        string site,
        string? text,
        bool notifiesNotChosen
    )
    {
        if (await CheckEventAsync() is ScheduleStatus.CampaignClosed)
        {
            return new(ScheduleStatus.CampaignClosed, []);
        }

        var found = await sessions.FindManyAsync(Slug, ids.Cast<Guid?>(), CancellationToken.None);
        if (!ids.All(found.ContainsKey))
        {
            return new(ScheduleStatus.UnknownSession, []);
        }

        // A selection of today's slots includes some that are over, which must not stop the rest.
        var chosen = found.Values.Where(session => session.IsCalledOff || time.GetUtcNow() < session.End).ToList();
        if (chosen.Count == 0)
        {
            return new(ScheduleStatus.Ended, []);
        }

        var held = chosen.Where(session => !session.IsCalledOff).OrderBy(session => session.Start).ToList();
        var chosenIds = chosen.ConvertAll(session => session.Id);
        Guid? callOffId = held.Count > 1 ? held[0].Id : null;
        await BeginChangeAsync(site);
        await KeepPastAsync(held.Select(GetTimes));
        await writer.CallOffAsync(chosenIds, text, CancellationToken.None, callOffId, notifiesNotChosen);
        await PublishAsync();
        var saved = await sessions.FindManyAsync(Slug, chosenIds.Cast<Guid?>(), CancellationToken.None);
        return new(ScheduleStatus.Saved, [.. saved.Values.OrderBy(session => session.Start)]);
    }

    public async Task<int> DeleteUnusedAsync(TimeWindow period, Guid? id)
    {
        await BeginChangeAsync();
        var count = await store.DeleteUnusedAsync(Slug, period, id, CancellationToken.None);
        await PublishAsync();
        return count;
    }

    public Task<WorkProgress> GetProgressAsync() =>
        Task.FromResult(_progress with { Status = _isUpToDate ? WorkStatus.Done : Status });

    protected override async Task<NextStep> StepAsync(ScheduleIntent intent, CancellationToken cancellationToken)
    {
        if (await CheckEventAsync() is ScheduleStatus.CampaignClosed)
        {
            return NextStep.None;
        }

        if (_pass is not { } pass)
        {
            return await StartPassAsync(intent, cancellationToken);
        }

        if (_batches.TryPeek(out var batch))
        {
            var failed = await ProcessItemsAsync(batch, id => UpdateTicketAsync(pass, id), cancellationToken);
            _batches.Dequeue();
            _progress = _progress.Add(batch.Length, failed);
        }
        else
        {
            await EndPassAsync(intent, pass, cancellationToken);
        }

        return NextStep.Now;
    }

    private async Task<ScheduleOutcome> AddMissingAsync(
        ImmutableArray<NewSession> dates,
        SessionSeries? series,
        ImmutableArray<Guid> adopted
    )
    {
        if ((SessionRules.Validate(dates) ?? await CheckEventAsync()) is { } problem)
        {
            return new(problem, []);
        }

        var times = dates.Select(date => date.Times).ToList();
        var existing = await sessions.ListByTimesAsync(Slug, times, CancellationToken.None);
        var added = dates
            .ExceptBy(existing.Select(GetTimes), date => date.Times)
            .Select(date => SessionRules.CreateSession(date, series))
            .ToList();
        if (await sessions.CountAsync(Slug, CancellationToken.None) + added.Count > EventSession.MaxPerCampaign)
        {
            return new(ScheduleStatus.TooMany, []);
        }

        await BeginChangeAsync();
        await KeepPastAsync(added.Select(GetTimes));
        if (series is null)
        {
            await sessions.AddAsync(Slug, added, CancellationToken.None);
        }
        else
        {
            var joining = existing.Select(session => session.Id).Union(adopted);
            await sessions.AddSeriesAsync(Slug, series, added, joining, CancellationToken.None);
        }

        await PublishAsync();

        // A duplicate activation may have added some of these times first, with other IDs.
        var saved = await sessions.ListByTimesAsync(Slug, times, CancellationToken.None);
        var rules = (await Rules.GetAsync()).GetCurrent();
        foreach (var session in saved.Where(session => StayRules.CanProlongStays(rules, session, time.GetUtcNow())))
        {
            await writer.RequestPassAsync(session.Id, CancellationToken.None);
        }

        return new(ScheduleStatus.Saved, saved, added.Count);
    }

    private static TimeWindow GetTimes(EventSession session) => new(session.Start, session.End);

    /// <summary>Keeps the visits that were made in some periods with their sessions, whatever changes next.</summary>
    private Task KeepPastAsync(IEnumerable<TimeWindow> periods) =>
        runs.KeepPastAsync(Slug, periods, time.GetUtcNow(), CancellationToken.None);

    /// <summary>Returns why the event's sessions cannot be changed, or null.</summary>
    private async Task<ScheduleStatus?> CheckEventAsync()
    {
        if (await secrets.FindAsync(Slug) is null || await Rules.GetAsync() is not { IsClosed: false } history)
        {
            return ScheduleStatus.CampaignClosed;
        }

        return history.GetCurrent().Event.IsCalledOff || Intent?.CallOff is not null ? ScheduleStatus.CalledOff : null;
    }

    private async Task<bool> HasOpenSignUpsAsync(Guid id)
    {
        var places = await GrainFactory.GetSignUpGrain(Slug).GetSessionPlacesAsync([id]);
        return places.GetValueOrDefault(id)?.Total is { Held: > 0 } or { Offered: > 0 } or { Waiting: > 0 };
    }

    private async Task<ScheduleStatus> CallOffEventAsync(string site, string? text)
    {
        var now = time.GetUtcNow();
        var rules = (await Rules.GetAsync()).GetCurrent();
        if (!rules.Event.IsCalledOff && EventHours.IsOver(rules, now))
        {
            return ScheduleStatus.Ended;
        }

        var running = await sessions.ListDueAsync(Slug, now, CancellationToken.None);
        await KeepPastAsync(running.Select(GetTimes));
        await BeginChangeAsync(site, new EventCallOff(now, text));
        await PublishAsync();
        return ScheduleStatus.Saved;
    }

    private async Task BeginChangeAsync(string site = "", EventCallOff? callOff = null)
    {
        var pending = Intent ?? new();
        await BeginAsync(new(site.Length > 0 ? site : pending.Site, pending.CallOff ?? callOff));

        // The change may overtake the pass that is under way, whose email would then be wrong.
        _pass = null;
        _progress = new(WorkStatus.Running);
        _isUpToDate = false;
        ContinueInBackground();
    }

    /// <summary>Brings the event's dates, its call-off and its scanners into line with what is stored.</summary>
    private async Task PublishAsync()
    {
        var callOff = Intent?.CallOff;
        var span = new SessionSpan(await FindSpanAsync());
        await Rules.ChangeAsync(new EntryRulesChange(CallOff: callOff is not null, Sessions: span));
        if (callOff is not null)
        {
            await writer.CallOffRemainingAsync(Slug, callOff.At, CancellationToken.None);
        }

        GrainFactory.GetReaderDirectoryGrain(Slug).NotifyConfigurationAsync().Ignore();
    }

    /// <summary>Leaves out called-off sessions, unless the event or all of its sessions are called off.</summary>
    private async Task<TimeWindow?> FindSpanAsync()
    {
        var isCalledOff = await CheckEventAsync() is ScheduleStatus.CalledOff;
        var held = isCalledOff ? null : await sessions.FindHeldSpanAsync(Slug, CancellationToken.None);
        return held ?? await sessions.FindSpanAsync(Slug, CancellationToken.None);
    }

    private async Task<ScheduleOutcome> ReadOutcomeAsync(Guid id) =>
        new(ScheduleStatus.Saved, [.. (await sessions.FindManyAsync(Slug, [id], CancellationToken.None)).Values]);

    private async Task<NextStep> StartPassAsync(ScheduleIntent intent, CancellationToken cancellationToken)
    {
        // The command may have been interrupted before it got this far.
        await PublishAsync();
        var next = intent.CallOff is { } callOff
            ? new ScheduleFollowUp(Session: null, callOff.Text, callOff.RepeatAt)
            : await store.FindFollowUpAsync(Slug, cancellationToken);
        if (next is null || next.RepeatAt > time.GetUtcNow())
        {
            _isUpToDate = _progress.Failed == 0;
            return next is null ? NextStep.None : NextStep.Later;
        }

        var outdated = await store.ListOutdatedTicketsAsync(Slug, next.Session, time.GetUtcNow(), cancellationToken);
        if (next.IsCallOff)
        {
            // The audience must be fixed while the tickets are unrevoked and the waiting list exists.
            await notices.RequestAsync(
                Slug,
                await CreateNoticeAsync(intent, next, cancellationToken),
                cancellationToken
            );
        }
        else if (next is { IsNoticeDue: false, Session: { } moved } && !outdated.IsEmpty)
        {
            // Store this first, because nothing else would show after a crash that these tickets were late.
            await writer.SetNoticeDueAsync(moved, isDue: true, cancellationToken);
            next = next with { IsNoticeDue = true };
        }

        var entered = next is { IsCallOff: false, Session: { } session }
            ? await store.ListEnteredTicketsAsync(Slug, session, time.GetUtcNow(), cancellationToken)
            : [];
        var affected = entered.Union(outdated).ToList();
        _pass = next;
        _outdated = [.. outdated];
        _entered = [.. entered];
        _batches = new(affected.Chunk(TicketsPerStep));
        _progress = new(WorkStatus.Running, Total: affected.Count);
        return NextStep.Now;
    }

    private async Task<ScheduleNotice> CreateNoticeAsync(
        ScheduleIntent intent,
        ScheduleFollowUp pass,
        CancellationToken cancellationToken
    )
    {
        var notice = pass.ToNotice(intent.Site);
        if (pass.Session is not { } session || pass is { IsCallOff: true, StartsCallOff: false })
        {
            return notice;
        }

        var rules = (await Rules.GetAsync()).GetCurrent();
        var others = await audiences.ListOthersAsync(Slug, session, rules, pass.NotifiesNotChosen, cancellationToken);
        return notice with { Others = others };
    }

    private async Task UpdateTicketAsync(ScheduleFollowUp pass, Guid id)
    {
        if (!pass.IsCallOff)
        {
            await FollowMoveAsync(id);
            return;
        }

        // Staff may have rescued the ticket by moving it to another session.
        if (
            pass.Session is not { } session
            || (await ticketStore.FindAsync(Slug, id, CancellationToken.None))?.SessionId == session.Id
        )
        {
            ActorContext.Set(Actor.Product.Through(ParentOperation.CallOff));
            await tickets.RevokeAsync(Slug, id);
        }
    }

    private async Task FollowMoveAsync(Guid id)
    {
        ActorContext.Set(Actor.Product.Through(ParentOperation.BulkAction));
        if (_outdated.Contains(id))
        {
            // Every save takes the validity from the session.
            await tickets.ChangeAsync(Slug, id, new TicketEdit(Origin: EditOrigin.Derived));
        }

        if (_entered.Contains(id))
        {
            CampaignHint.Set(id, Slug);
            await GrainFactory.GetCertificateGrain(id).UpdateStaysAsync(Slug);
        }
    }

    private async Task NotifyMoveAsync(EventSession session, ScheduleNotice notice, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (session.End <= now)
        {
            // A move into the past is not announced. The notice stays due, in case the date was mistyped.
            return;
        }

        var hasFailures = _progress.Failed > 0;
        var outdated = hasFailures ? await store.ListOutdatedTicketsAsync(Slug, session, now, cancellationToken) : [];
        await notices.RequestAsync(Slug, notice with { OutdatedTickets = [.. outdated] }, cancellationToken);

        // Without a failure, another request would only reach people who signed up for the new times.
        await writer.SetNoticeDueAsync(session, isDue: hasFailures, cancellationToken);
    }

    private async Task EndPassAsync(ScheduleIntent intent, ScheduleFollowUp pass, CancellationToken cancellationToken)
    {
        var isFirst = pass.RepeatAt is null;
        if (pass.IsCallOff)
        {
            await GrainFactory.GetSignUpGrain(Slug).CloseAsync(pass.Session?.Id);
        }
        else if (pass is { IsNoticeDue: true, Session: { } moved })
        {
            await GrainFactory.GetSignUpGrain(Slug).RefreshAsync();
            await NotifyMoveAsync(moved, await CreateNoticeAsync(intent, pass, cancellationToken), cancellationToken);
        }

        DateTimeOffset? repeatAt = isFirst || _progress.Failed > 0 ? time.GetUtcNow() + s_repeatDelay : null;
        if (pass.Session is { } session)
        {
            await writer.EndPassAsync(session, repeatAt, cancellationToken);
        }
        else
        {
            var callOff = repeatAt is null ? null : intent.CallOff! with { RepeatAt = repeatAt };
            await CheckpointAsync(intent with { CallOff = callOff });
        }

        _pass = null;
    }
}
