namespace Actors.Tallying.Sources;

/// <summary>Adds notices straight to the mail queue, and tickets to the outbox of all ticket emails.</summary>
internal sealed class SignUpMailer(
    SignUpNoticeQueue notices,
    MailboxQuotaStore quota,
    HolderStore holders,
    TicketMailStore tickets,
    TimeProvider time
) : ISignUpMailer
{
    private static readonly TimeSpan s_repeatInterval = TimeSpan.FromMinutes(10);

    /// <summary>Normally longer than the writes for a lost ticket, whose duration would reveal who has one.</summary>
    private static readonly TimeSpan s_lostTicketDuration = TimeSpan.FromMilliseconds(250);

    /// <summary>Normally longer than queueing a notice, which a full quota skips sooner for a new address.</summary>
    private static readonly TimeSpan s_noticeDuration = TimeSpan.FromMilliseconds(100);

    /// <summary>The expiry of an email without a deadline. The mail queue gives up at about the same time.</summary>
    private DateTimeOffset DefaultExpiry => time.GetUtcNow().AddDays(3);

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

    public Task SendAlreadySignedUpAsync(SignUpRecipient recipient, string path, CancellationToken cancellationToken)
    {
        var notice = new SignUpNotice(SignUpNoticeKind.AlreadySignedUp, recipient, path, DefaultExpiry)
        {
            Number = time.GetUtcNow().UtcTicks / s_repeatInterval.Ticks,
        };
        return SendWithinQuotaAsync(notice, cancellationToken);
    }

    public async Task SendWaitingAsync(SignUpRecipient recipient, string path, CancellationToken cancellationToken)
    {
        var notice = new SignUpNotice(SignUpNoticeKind.Waiting, recipient, path, DefaultExpiry) { Number = 0 };
        await notices.EnqueueAsync(notice, cancellationToken);
        await quota.ResetAsync(recipient.Address, cancellationToken);
    }

    public Task SendOfferAsync(
        SignUpRecipient recipient,
        string path,
        DateTimeOffset until,
        CancellationToken cancellationToken
    ) => notices.EnqueueAsync(new(SignUpNoticeKind.Offer, recipient, path, until), cancellationToken);

    public async Task SendTicketsAsync(
        SignUpRecipient recipient,
        IReadOnlyCollection<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        List<Holder> found = [];
        foreach (var certificate in certificates)
        {
            if (await holders.FindAsync(recipient.Campaign, certificate, cancellationToken) is { } holder)
            {
                found.Add(holder);
            }
        }

        await tickets.RequestAwaitedAsync(
            recipient.Campaign,
            found,
            statesToResend: [],
            recipient.Language,
            cancellationToken
        );
        await quota.ResetAsync(recipient.Address, cancellationToken);
    }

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
            await tickets.RequestAwaitedAsync(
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
            await notices.EnqueueAsync(notice with { ResetKey = key }, cancellationToken);
        }

        await padding;
    }
}
