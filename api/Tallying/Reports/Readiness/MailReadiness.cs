namespace Actors.Api.Tallying.Reports;

/// <summary>Reports the attendees who would arrive without their ticket, or on the wrong date.</summary>
internal sealed class MailReadiness(
    ReadinessStore store,
    TicketMailCounter counter,
    MailServerProvider mailServer,
    MailThrottle throttle,
    PollCache cache
) : IReadinessSource
{
    public async Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        if (mailServer.Current.Host is null)
        {
            return [];
        }

        var (caller, campaign, forecast, version, language) = context;
        var counts = await counter.CountAsync(campaign.Slug, forecast.Rules, cancellationToken, skipPastSessions: true);
        var outdated = await SelectAsync(nameof(counts.Outdated), counts.Outdated, cancel =>
            SelectOutdatedAsync(context, cancel)
        );
        var unsent = await SelectAsync(nameof(counts.Unsent), counts.Unsent, cancel =>
            store.SelectUnsentAsync(campaign.Slug, forecast.Now, cancel)
        );
        var failed = await SelectAsync(nameof(counts.Failed), counts.Failed, cancel =>
            store.SelectUndeliveredAsync(campaign.Slug, forecast.Now, cancel)
        );
        var findings = Describe(outdated, unsent, failed, language).Where(finding => finding.Tickets is { Count: > 0 });
        var pause = counts.Queued > 0 ? await throttle.FindPauseAsync(cancellationToken) : null;
        return pause is null ? [.. findings] : [DescribeStall(language) with { Since = pause.Since }, .. findings];

        Task<TicketSelection> SelectAsync(
            string kind,
            int count,
            Func<CancellationToken, Task<TicketSelection>> read
        ) =>
            count == 0
                ? Task.FromResult(TicketSelection.Of([]))
                : cache.ReadAsync(
                    caller,
                    (campaign.Slug, version, forecast.Rules.From, kind, count),
                    ReadinessContext.CacheLifetime,
                    read,
                    cancellationToken
                );
    }

    private static ReadinessFinding DescribeStall(Language language) =>
        new(
            "tickets_stalled",
            language.L("Tickets are waiting, because the mail server accepts no emails."),
            language.L("Their attendees have no code to show at the door."),
            new(language.L("See the reason"), Remedy.TicketsPage)
        );

    private static ReadinessFinding[] Describe(
        TicketSelection outdated,
        TicketSelection unsent,
        TicketSelection failed,
        Language language
    ) =>
        [
            new(
                "tickets_outdated",
                language.N(
                    "{count} ticket was sent with a former date, time or place.",
                    "{count} tickets were sent with a former date, time or place.",
                    outdated.Count
                ),
                language.L("Their attendees have not been told of the change."),
                new(language.L("Send them again"), Remedy.TicketsPage)
            )
            {
                Tickets = outdated,
            },
            new(
                "tickets_unsent",
                language.N("{count} ticket has not been sent.", "{count} tickets have not been sent.", unsent.Count),
                language.L("Their attendees have no code to show at the door."),
                new(language.L("Send them"), Remedy.TicketsPage)
            )
            {
                Tickets = unsent,
            },
            new(
                "tickets_undelivered",
                language.N(
                    "{count} ticket could not be delivered.",
                    "{count} tickets could not be delivered.",
                    failed.Count
                ),
                language.L("Their attendees have no code to show at the door."),
                new(language.L("Correct the addresses"), Remedy.TicketsPage)
            )
            {
                Tickets = failed,
            },
        ];

    private async Task<TicketSelection> SelectOutdatedAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        var tickets = await counter.ListOutdatedAsync(context.Campaign.Slug, context.Forecast.Rules, cancellationToken);
        return new TicketSelection(tickets.Count) { Ids = [.. tickets.Select(ticket => ticket.Certificate)] };
    }
}
