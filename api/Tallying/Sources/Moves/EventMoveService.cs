namespace Actors.Api.Tallying.Sources;

/// <summary>Changes an event's dates together with what depends on them, for the console and the HTTP API.</summary>
internal sealed class EventMoveService(
    IGrainFactory grains,
    MovePlanner planner,
    SignUpPageStore signUpPages,
    TicketMailCounter mails,
    EarlyEntryReadiness earlyEntries,
    ScheduleNotices notices,
    EventChangeNotices changeNotices,
    MailServerProvider mailServer,
    PollCache cache,
    CampaignActions actions,
    TimeProvider time
)
{
    private static readonly TimeSpan s_maxWait = TimeSpan.FromSeconds(10);

    /// <summary>Returns what <see cref="MoveEventAsync"/> would change.</summary>
    public async Task<MovePreview> PreviewAsync(
        Caller caller,
        string slug,
        MoveEventRequest request,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists | Needs.Editable);
        var (history, command) = await ParseAsync(access.Campaign, request);
        var moved = MovedRules.Create(history, command);
        var texts = new MoveTexts(history.GetCurrent(), moved, language);
        var counts = await planner.CountAsync(slug, history, command.Schedule, cancellationToken);
        var lockedOut =
            command.Schedule == history.GetCurrent().Event.GetSchedule()
                ? []
                : await earlyEntries.FindAsync(slug, moved, time.GetUtcNow(), language, cancellationToken);
        string[] offers = await MayShortenOffersAsync(slug, history.GetCurrent(), moved)
            ? [language.L("Open offers to the waiting list that would end too late are shortened and emailed again.")]
            : [];
        return new MovePreview(
            texts.DescribeEvent(history.GetCurrent()),
            texts.DescribeEvent(moved),
            [.. texts.ListTypes()],
            [.. texts.ListZones()],
            command.Certificates ? counts.Certificates : 0,
            counts.PastCertificates,
            command.Readers ? counts.Readers : 0,
            command.PostponedUntil is { } until ? EventDays.GetDate(until, moved.Event) : null,
            (await mails.CountAsync(slug, moved, cancellationToken, skipPastSessions: true)).Outdated,
            [
                .. texts.ListWarnings(counts.Stranded, time.GetUtcNow()),
                .. texts.ListRevivals(counts, command),
                .. offers,
                .. lockedOut.Select(finding => $"{finding.Message} {language.L("You can void these scans next.")}"),
            ],
            command.SignUp,
            await CountAudienceAsync(slug, history.GetCurrent(), moved, MovesTickets(command, counts))
        );
    }

    /// <summary>Counts the recipients of the notice that a change of venue would send.</summary>
    public async Task<NoticeAudience> PreviewRelocationAsync(Caller caller, string slug, string venue)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists);
        var current = (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();
        var relocated = current with { Event = current.Event with { Venue = venue } };
        return await CountAudienceAsync(slug, current, relocated, movesTickets: false);
    }

    /// <summary>Starts a move, and waits a few seconds for it to finish.</summary>
    public async Task<MoveProgress> MoveEventAsync(Caller caller, string slug, MoveEventRequest request)
    {
        var (grain, audience) = await actions.RunAsync(
            caller,
            TallyAudit.MoveEvent,
            slug,
            Needs.Admin | Needs.Exists | Needs.Editable,
            async access =>
            {
                var (history, command) = await ParseAsync(access.Campaign, request);
                var told = command.Notifies ? await CountAudienceAsync(slug, history, command) : null;
                var started = grains.GetEventMoveGrain(slug);
                var problem = EntryRulesProblems.FromStatus(await started.StartAsync(command));
                return problem is null ? (started, told) : throw new ProblemException(problem);
            }
        );

        await WorkPolling.WaitAsync(grain.GetProgressAsync, s_maxWait);
        if (await signUpPages.FindEventAsync(slug, CancellationToken.None) is { IsPublic: true })
        {
            // Shorten the open offers now, instead of within a minute.
            await grains.GetSignUpGrain(slug).RefreshAsync();
        }

        cache.Invalidate(caller);
        return await GetProgressAsync(caller, slug, CancellationToken.None) with { Audience = audience };
    }

    public async Task<MoveProgress> GetProgressAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists);
        if (await grains.GetEventMoveGrain(slug).GetProgressAsync() is { Status: not WorkStatus.Done } work)
        {
            return new MoveProgress(IsRunning: true, OutdatedTickets: null, TicketsWithoutAddress: null)
            {
                Work = work,
            };
        }

        var rules = (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();
        var counts = await mails.CountAsync(slug, rules, cancellationToken, skipPastSessions: true);
        return new MoveProgress(IsRunning: false, counts.Outdated, counts.WithoutAddress);
    }

    /// <summary>Emails the last change of date or time to the waiting list, once for each address.</summary>
    /// <returns>False if there has been no such change.</returns>
    public Task<bool> TellWaitingListAsync(Caller caller, string slug) =>
        actions.RunAsync(
            caller,
            TallyAudit.TellWaitingList,
            slug,
            Needs.Admin | Needs.Exists | Needs.Editable,
            async _ =>
            {
                if (MovedRules.FindLastMove(await grains.GetEntryRulesGrain(slug).GetAsync()) is not { } revision)
                {
                    return false;
                }

                var notice = new ScheduleNotice(ScheduleNoticeKind.Moved, SessionId: null, revision, Site: "");
                await notices.RequestAsync(slug, notice, CancellationToken.None);
                return true;
            }
        );

    private static bool MovesTickets(MoveEvent command, MoveCounts counts) =>
        (command.Certificates && counts.Certificates > 0) || (command.PastCertificates && counts.PastCertificates > 0);

    private async Task<NoticeAudience> CountAudienceAsync(string slug, EntryRulesHistory history, MoveEvent command)
    {
        var counts = await planner.CountAsync(slug, history, command.Schedule, CancellationToken.None);
        var moved = MovedRules.Create(history, command);
        return await CountAudienceAsync(slug, history.GetCurrent(), moved, MovesTickets(command, counts));
    }

    private async Task<NoticeAudience> CountAudienceAsync(
        string slug,
        EntryRules known,
        EntryRules next,
        bool movesTickets
    )
    {
        var people = await changeNotices.ListAudienceAsync(slug, known, next, movesTickets, CancellationToken.None);
        var count = AudienceCount.Of(people);
        return new(count.Addresses, count.WithoutAddress, HasMailServer: mailServer.Current.Host is not null);
    }

    private async Task<bool> MayShortenOffersAsync(string slug, EntryRules current, EntryRules moved) =>
        current.Event.GetSchedule() != moved.Event.GetSchedule()
        && await signUpPages.FindEventAsync(slug, CancellationToken.None) is { IsPublic: true } page
        && EventHours.GetEventWindow(moved)?.From < time.GetUtcNow().AddHours(page.Settings.OfferHours)
        && (await grains.GetSignUpGrain(slug).GetPlacesAsync()).Total.Offered > 0;

    private async Task<(EntryRulesHistory History, MoveEvent Command)> ParseAsync(
        CampaignInfo campaign,
        MoveEventRequest request
    )
    {
        var slug = campaign.Slug;
        var history = await grains.GetEntryRulesGrain(slug).GetAsync();
        var current = history.GetCurrent().Event;
        var schedule = request.ParseSchedule(current);
        if (current.HasSessions && schedule != current.GetSchedule())
        {
            throw new ProblemException(TallyProblems.HasSessions);
        }

        var command = new MoveEvent(
            schedule,
            request.TicketTypes,
            request.Zones,
            request.Certificates,
            request.Readers,
            PastCertificates: request.PastCertificates,
            Notifies: request.Notify && mailServer.Current.Host is not null,
            Venue: request.ParseVenue(current)
        );
        if (request.Anonymisation && campaign.Lifecycle?.PostponedUntil is { } until)
        {
            var moved = MovedRules.MoveWithLastDay(until, current, schedule);
            command = command with { PostponedUntil = moved == until ? null : moved };
        }

        if (request.SignUp && await signUpPages.FindEventAsync(slug, CancellationToken.None) is { } page)
        {
            var times = MovedSignUpTimes.Find(page, history, schedule, time.GetUtcNow());
            command = command with { SignUp = times };
        }

        return (history, command);
    }
}
