using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Applies <see cref="TallyingRetention.Campaigns"/>.</summary>
/// <remarks>
/// Once a campaign has been unused for the period and staff have been warned, it is anonymised as a whole. If some of
/// its tickets must still be kept, only the others are anonymised. An ever-running campaign, such as a membership
/// scheme, never gets there. Only its ended tickets, and those of past sessions, are anonymised without a warning.
/// </remarks>
internal sealed class CampaignRetention(
    IGrainFactory grains,
    CampaignStore campaigns,
    CampaignLifecycleStore lifecycles,
    CampaignRetentionStore store,
    CertificateEraser certificates,
    AttendancePreserver preserver,
    AnonymisationMailer mailer,
    RetentionPeriods periods,
    TimeProvider time
)
{
    /// <summary>The limit is low, so that scans at the door are not delayed.</summary>
    private const int MaxConcurrentCalls = 8;

    private static readonly TimeSpan s_warningPeriod = TimeSpan.FromDays(14);

    /// <summary>A warning that is overdue by more than this was cut short by downtime or a jump of the clock.</summary>
    private static readonly TimeSpan s_maxDelay = TimeSpan.FromDays(2);

    public async Task ApplyAsync(CancellationToken cancellationToken)
    {
        var period = await periods.GetAsync(TallyingRetention.Campaigns, cancellationToken);
        var lines = await campaigns.ListAsync(cancellationToken);
        await FanOut.ForEachSequentiallyAsync(
            lines.Where(line => line.Stage == CampaignStage.Open).ToList(),
            line => ApplyToCampaignAsync(line, period, cancellationToken),
            cancellationToken
        );
    }

    private static DateTimeOffset GetLatest(params DateTimeOffset?[] times) => times.Max().GetValueOrDefault();

    /// <summary>Returns the end of the event's last day, or of the last time window of its zones and types.</summary>
    private static DateTimeOffset GetEventEnd(EntryRules rules) =>
        GetLatest(rules.GetWindows().Max(window => (DateTimeOffset?)window.Until), GetEndOfLastDay(rules));

    private static DateTimeOffset? GetEndOfLastDay(EntryRules rules) =>
        (rules.Event.EndDate ?? rules.Event.StartDate) is { } lastDay
            ? DayEnds.ToInstant(lastDay.AddDays(1), TimeOnly.MinValue, TimeZones.Find(rules.Event.TimeZone))
            : null;

    private async Task ApplyToCampaignAsync(CampaignLine line, TimeSpan period, CancellationToken cancellationToken)
    {
        var slug = line.Slug;
        var now = time.GetUtcNow();
        var lifecycle = await lifecycles.GetAsync(slug, cancellationToken);
        var rules = (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();
        var lastUse = await store.GetLastUseAsync(slug, cancellationToken);
        var unusedSince = GetLatest(line.CreatedAt, lastUse, rules.From, GetEventEnd(rules));
        var dueAt = GetLatest(unusedSince + period, lifecycle.PostponedUntil);
        var cutoff = now - period;

        var tickets = dueAt <= now + s_warningPeriod ? await SummarizeAsync(slug, rules, cancellationToken) : null;
        if (tickets is null || !tickets.NeedsWarning(cutoff + s_warningPeriod))
        {
            await ScheduleAsync(slug, lifecycle, anonymiseAt: null);
            if (tickets is null && !(now < lifecycle.PostponedUntil))
            {
                var usedUntil = lastUse < now ? lastUse : now;
                await AnonymiseIfEverRunningAsync(line, rules, usedUntil - period, cancellationToken);
                if (rules.Event.HasSessions)
                {
                    await AnonymiseTicketsAsync(
                        slug,
                        rules,
                        cutoff,
                        ticket => ticket.SessionId is not null,
                        cancellationToken
                    );
                }
            }

            return;
        }

        // The warning period starts when the warning is stored, however overdue the campaign is.
        var announcedAt = lifecycle.AnonymiseAt < now - s_maxDelay ? null : lifecycle.AnonymiseAt;
        var anonymiseAt = GetLatest(dueAt, announcedAt ?? now + s_warningPeriod);
        if (now < anonymiseAt)
        {
            if (anonymiseAt != lifecycle.AnonymiseAt)
            {
                // Queue the emails first. Once the warning is stored, no later run sends them.
                await mailer.SendAsync(line, anonymiseAt, cancellationToken);
            }

            await ScheduleAsync(slug, lifecycle, anonymiseAt);
        }
        else if (tickets.LastStart < cutoff)
        {
            await grains.GetCampaignGrain(slug).AnonymiseIfDueAsync();
        }
        else
        {
            await AnonymiseTicketsAsync(slug, rules, cutoff, _ => true, cancellationToken);
            await ScheduleAsync(slug, lifecycle, anonymiseAt: null);
        }
    }

    /// <summary>
    /// Anonymises the ended tickets of a campaign whose last day has not passed and that still has a current ticket.
    /// </summary>
    /// <param name="cutoff">
    /// One period before the campaign's last use. A ticket that ended later waits for further use, or for the warning.
    /// </param>
    private async Task AnonymiseIfEverRunningAsync(
        CampaignLine line,
        EntryRules rules,
        DateTimeOffset cutoff,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        if (cutoff <= line.CreatedAt || GetEndOfLastDay(rules) <= now)
        {
            return;
        }

        var pages = store.ReadTicketsAsync(line.Slug, DateTimeOffset.MaxValue, cancellationToken);
        if (await pages.AnyAsync(page => page.Any(ticket => ticket.IsCurrent(rules, now)), cancellationToken))
        {
            await AnonymiseTicketsAsync(line.Slug, rules, cutoff, HasEnded, cancellationToken);
        }

        bool HasEnded(RetainedTicket ticket) => ticket.HasEnd(rules) && !(ticket.ValidityEnd > now);
    }

    private async Task ScheduleAsync(string campaign, CampaignLifecycle lifecycle, DateTimeOffset? anonymiseAt)
    {
        if (lifecycle.AnonymiseAt != anonymiseAt)
        {
            await grains.GetCampaignGrain(campaign).ScheduleAsync(anonymiseAt);
        }
    }

    private async Task<TicketSummary> SummarizeAsync(
        string campaign,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var first = DateTimeOffset.MaxValue;
        var last = DateTimeOffset.MinValue;
        await foreach (var page in store.ReadTicketsAsync(campaign, DateTimeOffset.MaxValue, cancellationToken))
        {
            foreach (var ticket in page)
            {
                var start = ticket.GetPeriodStart(rules);
                last = start > last ? start : last;
                first = start < first ? start : first;
            }
        }

        return new TicketSummary(first, last);
    }

    private async Task AnonymiseTicketsAsync(
        string campaign,
        EntryRules rules,
        DateTimeOffset cutoff,
        Func<RetainedTicket, bool> isEligible,
        CancellationToken cancellationToken
    )
    {
        ActorContext.Set(Actor.Product.Through(ParentOperation.BulkAction));
        var calls = new FanOut(MaxConcurrentCalls);
        await foreach (var page in store.ReadTicketsAsync(campaign, cutoff, cancellationToken))
        {
            var due = page.Where(ticket => isEligible(ticket) && ticket.GetPeriodStart(rules) < cutoff).ToList();
            var ofSessions = due.Where(ticket => ticket.SessionId is not null)
                .Select(ticket => ticket.Certificate)
                .ToList();
            if (
                ofSessions.Count > 0
                && !await preserver.TryPrepareAnonymisationAsync(campaign, ofSessions, cancellationToken)
            )
            {
                // The next run continues.
                break;
            }

            await calls.RunAsync(due, AnonymiseAsync, cancellationToken);
        }

        calls.GetCountOrThrow();

        async Task<bool> AnonymiseAsync(RetainedTicket ticket)
        {
            await certificates.AnonymiseAsync(campaign, ticket.Certificate, ticket.Revision, cancellationToken);
            return true;
        }
    }

    /// <summary>When the retention periods of a campaign's tickets start.</summary>
    /// <param name="FirstStart">The earliest start among all tickets.</param>
    /// <param name="LastStart">The latest start among all tickets.</param>
    private sealed record TicketSummary(DateTimeOffset FirstStart, DateTimeOffset LastStart)
    {
        /// <summary>Returns whether a cutoff affects the whole campaign, or any of its tickets.</summary>
        public bool NeedsWarning(DateTimeOffset cutoff) => LastStart < cutoff || FirstStart < cutoff;
    }
}
