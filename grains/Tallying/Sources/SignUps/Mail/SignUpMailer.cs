namespace Actors.Tallying.Sources;

/// <summary>
/// Queues the emails of sign-up, ahead of mailings. A notice has no ticket, so it goes straight to the mail queue.
/// Tickets go through the outbox. Every method is durable and idempotent.
/// </summary>
/// <remarks>
/// A path is appended to Public:Url, or else to the address at which staff published the page, and never to a host
/// that a visitor sent. An email that a stranger can cause is dropped silently if its mailbox has had too many.
/// </remarks>
internal sealed class SignUpMailer(
    IGrainFactory grains,
    SignUpPageStore signUpPages,
    MailQueue queue,
    OrganisationProvider organisations,
    MailboxQuotaStore quota,
    HolderStore holders,
    TicketMailStore ticketMails,
    TimeProvider time
)
{
    private static readonly TimeSpan s_repeatInterval = TimeSpan.FromMinutes(10);

    /// <summary>Normally longer than the writes for a lost ticket, whose duration would reveal who has one.</summary>
    private static readonly TimeSpan s_lostTicketDuration = TimeSpan.FromMilliseconds(250);

    /// <summary>Normally longer than queueing a notice, which a full quota skips sooner for a new address.</summary>
    private static readonly TimeSpan s_noticeDuration = TimeSpan.FromMilliseconds(100);

    /// <summary>The expiry of an email without a deadline. The mail queue gives up at about the same time.</summary>
    private DateTimeOffset DefaultExpiry => time.GetUtcNow().AddDays(3);

    /// <summary>Asks to confirm the address, once for each sign-up and deadline.</summary>
    public Task SendConfirmationAsync(
        SignUpRecipient recipient,
        string path,
        DateTimeOffset until,
        DateTimeOffset? heldUntil,
        CancellationToken cancellationToken
    ) =>
        SendWithinQuotaAsync(
            new(SignUpNoticeKind.Confirmation, recipient, path, until) { HeldUntil = heldUntil },
            cancellationToken
        );

    /// <summary>Says that the address has signed up before, at most once in ten minutes.</summary>
    /// <param name="path">The page of the existing sign-up.</param>
    public Task SendAlreadySignedUpAsync(SignUpRecipient recipient, string path, CancellationToken cancellationToken)
    {
        var notice = new SignUpNotice(SignUpNoticeKind.AlreadySignedUp, recipient, path, DefaultExpiry)
        {
            Number = time.GetUtcNow().UtcTicks / s_repeatInterval.Ticks,
        };
        return SendWithinQuotaAsync(notice, cancellationToken);
    }

    /// <summary>Says that a confirmed sign-up is on the waiting list, once for each sign-up.</summary>
    /// <param name="path">The page on which the person can leave the list.</param>
    public async Task SendWaitingAsync(SignUpRecipient recipient, string path, CancellationToken cancellationToken)
    {
        var notice = new SignUpNotice(SignUpNoticeKind.Waiting, recipient, path, DefaultExpiry) { Number = 0 };
        await EnqueueAsync(notice, cancellationToken);
        await quota.ResetAsync(recipient.Address, cancellationToken);
    }

    /// <summary>Offers a place, once for each sign-up and deadline.</summary>
    public Task SendOfferAsync(
        SignUpRecipient recipient,
        string path,
        DateTimeOffset until,
        CancellationToken cancellationToken
    ) => EnqueueAsync(new(SignUpNoticeKind.Offer, recipient, path, until), cancellationToken);

    /// <summary>Sends the tickets of a confirmed sign-up, once for each ticket. They must already exist.</summary>
    public async Task SendTicketsAsync(
        SignUpRecipient recipient,
        IReadOnlyCollection<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        await ticketMails.RequestForNewTicketsAsync(
            recipient.Campaign,
            certificates,
            recipient.Language,
            cancellationToken
        );
        await quota.ResetAsync(recipient.Address, cancellationToken);
    }

    /// <summary>Sends an address its valid tickets again, whatever their origin, or nothing if it has none.</summary>
    /// <remarks>It searches the attendee list, so call it outside a grain that others wait for.</remarks>
    public async Task SendLostTicketsAsync(
        string campaign,
        string address,
        string language,
        CancellationToken cancellationToken
    )
    {
        var found = await holders.ListByRecipientAsync(campaign, address, cancellationToken);
        var padding = Task.Delay(s_lostTicketDuration, TimeProvider.System, cancellationToken);
        if (!found.IsEmpty && await quota.TryCountTicketsAsync(campaign, address, cancellationToken))
        {
            await ticketMails.RequestAwaitedAsync(
                campaign,
                found,
                [MailState.Sent, MailState.Failed],
                language,
                cancellationToken
            );
        }

        await padding;
    }

    private async Task SendWithinQuotaAsync(SignUpNotice notice, CancellationToken cancellationToken)
    {
        var padding = Task.Delay(s_noticeDuration, TimeProvider.System, cancellationToken);
        var to = notice.Recipient;
        if (await quota.TryCountAsync(to.Campaign, to.Address, notice.MailId, cancellationToken) is { } key)
        {
            await EnqueueAsync(notice with { ResetKey = key }, cancellationToken);
        }

        await padding;
    }

    /// <summary>Does nothing if the campaign is archived or being erased.</summary>
    private async Task EnqueueAsync(SignUpNotice notice, CancellationToken cancellationToken)
    {
        if (
            await signUpPages.FindEventAsync(notice.Recipient.Campaign, cancellationToken)
            is not { IsActive: true } page
        )
        {
            return;
        }

        var site = page.GetSite(organisations.Current);
        var rules = (await grains.GetEntryRulesGrain(page.Slug).GetAsync()).GetCurrent();
        var writer = new SignUpNoticeWriter(organisations.Current, site, page.Name, rules);
        await queue.EnqueueAsync(writer.Write(notice), cancellationToken);
    }
}
