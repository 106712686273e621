namespace Actors.Tallying.Sources;

/// <summary>
/// Queues the emails of sign-up, ahead of mailings. A notice has no ticket, so it goes straight to the mail queue.
/// Tickets go through the outbox. Every method is durable and idempotent.
/// </summary>
/// <remarks>
/// An email that a stranger can cause is dropped silently if its mailbox has had too many.
/// <see cref="SignUpNoticeReviewer"/> keeps a waiting notice true.
/// </remarks>
internal sealed class SignUpMailer(
    SignUpNotices notices,
    SignUpStore signUps,
    MailQueue queue,
    MailboxQuotaStore quota,
    TicketStore ticketStore,
    TicketMailStore ticketMails,
    TimeProvider time
)
{
    /// <summary>Normally longer than the writes for a lost ticket, whose duration would reveal who has one.</summary>
    private static readonly TimeSpan s_resendDuration = TimeSpan.FromMilliseconds(250);

    /// <summary>Normally longer than queueing a notice, which a full quota skips sooner for a new address.</summary>
    private static readonly TimeSpan s_noticeDuration = TimeSpan.FromMilliseconds(100);

    private DateTimeOffset DefaultExpiry => time.GetUtcNow() + SignUpNotice.DefaultLifetime;

    /// <summary>Asks to confirm the address, once for each form and deadline.</summary>
    /// <param name="waitingOnly">The result of <see cref="PlaceLedger.ListWaitingOnly"/>.</param>
    public async Task SendConfirmationAsync(
        List<SignUp> form,
        List<Guid> waitingOnly,
        CancellationToken cancellationToken
    )
    {
        var notice = await notices.CreateConfirmationAsync(form, waitingOnly, cancellationToken);
        await SendWithinQuotaAsync(notice, cancellationToken);
    }

    /// <summary>Says for which of its sessions a confirmed form is on the waiting list, once.</summary>
    public async Task SendWaitingAsync(List<SignUp> form, CancellationToken cancellationToken)
    {
        var notice = await notices.CreateAsync(SignUpNoticeKind.Waiting, form, DefaultExpiry, cancellationToken);
        await EnqueueAsync(notice with { Number = 0 }, cancellationToken);
        await quota.ResetAsync(form[0].Email, cancellationToken);
    }

    /// <summary>Offers a place, once for each sign-up and deadline, unless it has been called off since.</summary>
    public async Task SendOfferAsync(SignUp offer, CancellationToken cancellationToken)
    {
        if (await notices.RemoveCalledOffAsync([offer], cancellationToken) is [_])
        {
            var until = offer.ExpiresAt!.Value;
            var notice = await notices.CreateAsync(SignUpNoticeKind.Offer, [offer], until, cancellationToken);
            await EnqueueAsync(notice, cancellationToken);
        }
    }

    /// <summary>Says that a confirmed sign-up gets no tickets, once. The call-off's own notice misses it.</summary>
    public async Task SendCalledOffAsync(SignUp signUp, CancellationToken cancellationToken)
    {
        var notice = await notices.CreateAsync(SignUpNoticeKind.CalledOff, [signUp], DefaultExpiry, cancellationToken);
        var path = SignUpPageRules.GetPagePath(signUp.Campaign);
        await EnqueueAsync(notice with { Number = 0, Path = path }, cancellationToken);
    }

    /// <summary>Sends the tickets of a confirmed sign-up, once for each ticket. They must already exist.</summary>
    public async Task SendTicketsAsync(
        SignUp signUp,
        IReadOnlyCollection<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        await ticketMails.RequestForNewTicketsAsync(
            signUp.Campaign,
            certificates,
            signUp.Language ?? "",
            cancellationToken
        );
        await quota.ResetAsync(signUp.Email, cancellationToken);
    }

    /// <summary>Sends an address its valid tickets again, whatever their origin, or nothing if it has none.</summary>
    public async Task ResendTicketsAsync(
        string campaign,
        string address,
        string language,
        CancellationToken cancellationToken
    )
    {
        var found = await ticketStore.ListByRecipientAsync(campaign, address, cancellationToken);
        var padding = Task.Delay(s_resendDuration, TimeProvider.System, cancellationToken);
        if (!found.IsEmpty && await quota.TryCountTicketsAsync(campaign, address, cancellationToken))
        {
            await ticketMails.RequestAwaitedAsync(
                campaign,
                found,
                [MailState.Sent, MailState.Failed],
                language,
                cancellationToken
            );
            await SendNewLinkAsync(campaign, found.Select(ticket => ticket.Id), isRepeat: true, cancellationToken);
        }

        await padding;
    }

    /// <summary>
    /// Sends the current link to the places of an address, if a replacement has ended the earlier ones.
    /// </summary>
    /// <param name="tickets">Tickets of that address.</param>
    /// <param name="isRepeat">Whether to send it even if this link was sent before.</param>
    public async Task SendNewLinkAsync(
        string campaign,
        IEnumerable<Guid> tickets,
        bool isRepeat,
        CancellationToken cancellationToken
    )
    {
        foreach (var id in tickets)
        {
            if (
                await ticketStore.FindAsync(campaign, id, cancellationToken) is not { Booking: { } booking } ticket
                || await signUps.FindByBookingAsync(campaign, booking.Id, cancellationToken) is not { } signUp
                || Recipients.GetKey(signUp.Email) != Recipients.GetKey(ticket.Recipient)
            )
            {
                continue;
            }

            if (await signUps.GetLinkGenerationAsync(signUp.Id, cancellationToken) is { Length: > 0 } generation)
            {
                await signUps.NoteLostTicketsAsync(signUp.Id, cancellationToken);
                var notice = await notices.CreateAsync(
                    SignUpNoticeKind.NewLink,
                    [signUp],
                    DefaultExpiry,
                    cancellationToken
                );
                await EnqueueAsync(
                    isRepeat ? notice : notice with { Number = Convert.ToInt64(generation, 16) },
                    cancellationToken
                );
            }

            return;
        }
    }

    private async Task SendWithinQuotaAsync(SignUpNotice notice, CancellationToken cancellationToken)
    {
        var padding = Task.Delay(s_noticeDuration, TimeProvider.System, cancellationToken);
        var to = notice.Recipient;
        if (await quota.TryCountAsync(to.Campaign, to.Address, notice.MailId, cancellationToken) is not null)
        {
            var key = await quota.FindKeyAsync(to.Address, notice.MailId, cancellationToken);
            await EnqueueAsync(notice with { ResetKey = key }, cancellationToken);
        }

        await padding;
    }

    private async Task EnqueueAsync(SignUpNotice notice, CancellationToken cancellationToken)
    {
        if (await notices.WriteAsync(notice, cancellationToken) is { } mail)
        {
            await queue.EnqueueAsync(mail, cancellationToken);
        }
    }
}
