namespace Actors.Api.Tallying.Mail;

/// <summary>Emails tickets to attendees, and reports on their delivery.</summary>
/// <remarks>The methods that say "code" for a ticket keep their names, because the audit log stores them.</remarks>
internal sealed class TicketMailService(
    TicketStore ticketStore,
    TicketMailStore mails,
    TicketMailCounter counter,
    MailingForecaster forecaster,
    AttendanceStore attendees,
    TicketLookup lookup,
    Tickets tickets,
    EventSites sites,
    MailServerProvider mailServer,
    NewTicketMailer newTickets,
    ActionLimiter actionLimiter,
    CampaignActions actions,
    TimeProvider time
)
{
    public static readonly Problem NoMailServer = new(
        "no_mail_server",
        409,
        Translatable("No mail server is set up. One can be added under Settings › Email.")
    );

    public async Task<TicketMailing> GetMailingAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken,
        bool skipPastSessions = false
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var context = await GetContextAsync(slug);
        var sample = context.CreateLinks(Guid.Empty, caller.BaseUrl);
        var template = await mails.FindTemplateAsync(slug, cancellationToken);
        var counts = await counter.CountAsync(slug, context.Rules, cancellationToken, skipPastSessions);
        var forecast = counts.Queued > 0 ? await forecaster.ReadAsync(cancellationToken) : null;
        return new(
            context.Campaign.Name,
            mailServer.Current.Host is not null,
            !mailServer.Current.Enabled,
            template?.Subject,
            template?.Text,
            counts,
            template?.Language,
            sample.Page,
            sample.Pdf,
            forecast?.EstimateTicketsEnd(slug)
        );
    }

    /// <summary>Returns the forecast for a mailing that has not been started yet.</summary>
    public async Task<MailingForecast> GetForecastAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        return await forecaster.ReadAsync(cancellationToken);
    }

    /// <summary>Returns whether the event is a series that is too large for a page to poll all of its emails.</summary>
    public async Task<bool> IsLongSeriesAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        return (await GetContextAsync(slug)).Rules.Event.HasSessions
            && await attendees.HasMoreThanAsync(slug, PollLifetimes.LargeEventSize, cancellationToken);
    }

    /// <summary>Saves the message for later emails, including those that are waiting and those to walk-ins.</summary>
    public Task<TicketMessage> SaveTicketMessageAsync(Caller caller, string slug, TicketMessage message) =>
        actions.RunAsync(caller, TallyAudit.SaveTicketMessage, slug, Needs.Write | Needs.LateCheck, async access =>
        {
            var context = await GetContextAsync(slug);
            var template = message.ToTemplate(context, await sites.ChooseAsync(caller, slug));
            await access.RequireAsync(Needs.Editable);
            await mails.SaveTemplateAsync(template, CancellationToken.None);
            return message;
        });

    public async Task<MailingPlan> PlanMailingAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken,
        bool skipShopTickets = false
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var context = await GetContextAsync(slug);
        return await counter.PlanAsync(slug, context.Rules, cancellationToken, skipShopTickets);
    }

    /// <param name="failed">Whether to list only emails with an error, including those that will be retried.</param>
    /// <param name="state">The only state to list, or null for all. It takes precedence over the other filter.</param>
    public async Task<ListPage<TicketMailStatus>> ListMailsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        bool failed,
        MailState? state,
        CancellationToken cancellationToken,
        bool skipPastSessions = false
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Stored);
        await access.RecordReadAsync(TallyAudit.ListMails);
        return state is { } only
            ? await mails.ListInStateAsync(slug, query, only, cancellationToken, skipPastSessions)
            : await mails.ListAsync(slug, query, failed, cancellationToken, skipPastSessions);
    }

    /// <summary>
    /// Queues an email for every unexpired ticket that has not been sent to its current address. The operation is
    /// idempotent and continues if the caller disconnects.
    /// </summary>
    public Task<MailCountResponse> SendCodesAsync(Caller caller, string slug, SendTickets request) =>
        actions.RunAsync(
            caller,
            TallyAudit.SendCodes,
            slug,
            Needs.Write | Needs.LateCheck,
            async access =>
            {
                var context = await GetContextAsync(slug);
                var message = new TicketMessage(request.Subject, request.Text, request.Language);
                var template = message.ToTemplate(context, await sites.ChooseAsync(caller, slug));
                RequireMailServer();
                await access.RequireAsync(Needs.Editable);
                await actionLimiter.CountMailingAsync(caller, CancellationToken.None);
                await mails.SaveTemplateAsync(template, CancellationToken.None);
                var now = time.GetUtcNow();
                var people = await ticketStore.ListAsync(slug, now, CancellationToken.None);
                return MailCountResponse.From(
                    await mails.RequestEmailsAsync(
                        slug,
                        people
                            .Where(ticket => ticket.ValidityEnd is null || ticket.ValidityEnd > now)
                            .Where(ticket => !request.SkipShopTickets || ticket.Barcodes is null),
                        request.RetryFailed ? [MailState.Failed] : [],
                        CancellationToken.None
                    )
                );
            },
            ordered => TallyAuditWords.Emails(ordered.Emails)
        );

    /// <summary>
    /// Emails the tickets that were sent with another time or place again, with a notice of the change. It is
    /// idempotent, and fails if there are such tickets but no mail server.
    /// </summary>
    public Task<MailCountResponse> SendOutdatedAsync(Caller caller, string slug) =>
        actions.RunAsync(caller, TallyAudit.SendOutdated, slug, Needs.Write | Needs.LateCheck, async access =>
        {
            var context = await GetContextAsync(slug);
            var outdated = await counter.ListOutdatedAsync(slug, context.Rules, CancellationToken.None);
            if (outdated.Count == 0)
            {
                return new MailCountResponse(Count: 0, Emails: 0);
            }

            RequireMailServer();
            await access.RequireAsync(Needs.Editable);
            await EnsureValidMessageAsync(caller, context);
            await actionLimiter.CountMailingAsync(caller, CancellationToken.None);
            return MailCountResponse.From(await mails.RequestOutdatedAsync(slug, outdated, CancellationToken.None));
        });

    /// <summary>
    /// Cancels the ticket emails that have not been sent yet. The next <see cref="SendCodesAsync"/> call queues them
    /// again.
    /// </summary>
    public Task<int> StopMailingAsync(Caller caller, string slug) =>
        actions.RunAsync(caller, TallyAudit.StopMailing, slug, Needs.Write | Needs.Stored | Needs.AnyState, async _ =>
        {
            return await mails.CancelPendingAsync(slug, CancellationToken.None);
        });

    /// <summary>Resends one attendee's ticket, unless an email to the same address is still pending.</summary>
    public Task<MailCountResponse> ResendCodeAsync(Caller caller, string slug, Guid uuid, ResendTicket request) =>
        actions.RunAsync(caller, TallyAudit.ResendCode, slug, Needs.Write | Needs.LateCheck, $"{uuid}", async access =>
        {
            var context = await GetContextAsync(slug);
            ProblemException.ThrowIfInvalid(request);
            RequireMailServer();
            await access.RequireAsync(Needs.Editable);
            await actionLimiter.CountMailingAsync(caller, CancellationToken.None);
            var ticket = await GetTicketAsync(slug, uuid, CancellationToken.None);

            // The buyer's address must not become the attendee's own just because a form repeats it.
            var typed = request.Email?.Trim();
            var email = typed == ticket.Recipient.Trim() ? null : typed;
            var recipient = new TicketOwner(ticket.NameOrEmpty, email ?? ticket.Email, ticket.Booking).Recipient;
            if (Recipients.GetKey(recipient).Length == 0)
            {
                throw ProblemException.ForField("email", Translatable("The email address is not valid. Correct it."));
            }

            await EnsureValidMessageAsync(caller, context);
            var saved = await tickets.ChangeAsync(
                slug,
                uuid,
                new TicketEdit(Email: email, Expected: ticket.GetContent())
            );
            TallyProblems.ThrowIfRejected(saved);
            ticket = saved.Certificate!;
            return MailCountResponse.From(
                await mails.RequestAwaitedAsync(
                    slug,
                    [ticket],
                    [MailState.Sent, MailState.Failed],
                    attendeeLanguage: null,
                    CancellationToken.None
                )
            );
        });

    /// <summary>
    /// Emails the tickets of some attendees, even if they were sent before. Skips those that are unknown, revoked,
    /// blocked, without an address or still pending.
    /// </summary>
    public Task<MailCountResponse> ResendCodesAsync(Caller caller, string slug, IReadOnlyCollection<Guid> uuids) =>
        actions.RunAsync(
            caller,
            TallyAudit.ResendCodes,
            slug,
            Needs.Write | Needs.LateCheck,
            TallyAuditWords.Tickets(uuids.Count),
            async access =>
            {
                var context = await GetContextAsync(slug);
                RequireMailServer();
                await access.RequireAsync(Needs.Editable);
                await EnsureValidMessageAsync(caller, context);
                await actionLimiter.CountMailingAsync(caller, CancellationToken.None);
                var found = new List<CertificateInfo>();
                foreach (var uuid in uuids.Distinct())
                {
                    if (await ticketStore.FindAsync(slug, uuid, CancellationToken.None) is { } ticket)
                    {
                        found.Add(ticket);
                    }
                }

                MailState[] finished = [MailState.Sent, MailState.Failed];
                var addresses = found.Select(ticket => Recipients.GetKey(ticket.Recipient));
                return MailCountResponse.From(
                    addresses.Distinct(StringComparer.Ordinal).Count() == 1
                        ? await mails.RequestAwaitedAsync(
                            slug,
                            found,
                            finished,
                            attendeeLanguage: null,
                            CancellationToken.None
                        )
                        : await mails.RequestEmailsAsync(slug, found, finished, CancellationToken.None)
                );
            }
        );

    /// <summary>Checks that tickets can be emailed, and counts the mailing.</summary>
    public async Task EnsureCanSendAsync(Caller caller, string slug)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var context = await GetContextAsync(slug);
        RequireMailServer();
        await EnsureValidMessageAsync(caller, context);
        await actionLimiter.CountMailingAsync(caller, CancellationToken.None);
    }

    private void RequireMailServer()
    {
        if (mailServer.Current.Host is null)
        {
            throw new ProblemException(NoMailServer);
        }
    }

    private async Task<CertificateInfo> GetTicketAsync(string slug, Guid uuid, CancellationToken cancellationToken) =>
        await ticketStore.FindAsync(slug, uuid, cancellationToken) switch
        {
            null => throw new ProblemException(TallyProblems.CertificateUnknown),
            { Erased: true } => throw new ProblemException(TallyProblems.CertificateErased),
            { Revoked: false, Blocked: true } => throw new ProblemException(TallyProblems.CertificateBlocked),
            var ticket => ticket,
        };

    private async Task<TicketContext> GetContextAsync(string slug) =>
        await lookup.FindContextAsync(slug) ?? throw new ProblemException(TallyProblems.CampaignUnknown);

    /// <summary>Saves the default message if there is none. A changed event can make a saved one invalid.</summary>
    private async Task EnsureValidMessageAsync(Caller caller, TicketContext context)
    {
        await newTickets.EnsureMessageAsync(caller, context.Campaign.Slug);
        var saved = await mails.FindTemplateAsync(context.Campaign.Slug, CancellationToken.None)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var problem = TicketPlaceholders.FindProblem(saved.Subject, context.Rules.Event)
            ?? TicketPlaceholders.FindProblem(saved.Text, context.Rules.Event);
        if (problem is not null)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable("Correct the email on the event’s Tickets tab first. {problem}", problem)
            );
        }
    }
}
