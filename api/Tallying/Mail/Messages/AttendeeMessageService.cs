namespace Actors.Api.Tallying.Mail;

/// <summary>Sends messages to a campaign's attendees, and reports on their delivery.</summary>
internal sealed class AttendeeMessageService(
    AttendeeMessageStore store,
    AudienceService audiences,
    MailingForecaster forecaster,
    TicketLookup tickets,
    EventSites sites,
    MailServerProvider mailServer,
    PollCache cache,
    ActionLimiter actionLimiter,
    CampaignActions actions
)
{
    private static readonly TimeSpan s_largeListLifetime = TimeSpan.FromSeconds(20);

    /// <summary>Queues one email for each address. It is idempotent by ID, and outlasts a disconnect.</summary>
    public Task<AttendeeMessage> WriteToAttendeesAsync(
        Caller caller,
        string slug,
        Guid id,
        SendAttendeeMessage request
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.WriteToAttendees,
            slug,
            Needs.Write | Needs.LateCheck,
            async access =>
            {
                var context = await tickets.FindContextAsync(slug)
                    ?? throw new ProblemException(TallyProblems.CampaignUnknown);
                var site = await sites.ChooseAsync(caller, slug);
                var template = request.Message.ToTemplate(context, site, fieldPrefix: "message.");
                request.EnsureFitsAudience();
                var audience = request.Audience ?? new();
                var isNew = await store.FindAsync(slug, id, CancellationToken.None) is null;
                var addressees = isNew ? await PrepareAsync(access, audience) : [];
                if (!await store.AddAsync(id, template, audience, addressees, CancellationToken.None))
                {
                    throw new ProblemException(Problem.Conflict, Translatable("Another message has this ID."));
                }

                return await GetAsync(caller, slug, id, CancellationToken.None);
            },
            message => TallyAuditWords.Emails(message.Counts.Total)
        );

    public Task<AttendeeMessage> StopAttendeeMessageAsync(Caller caller, string slug, Guid id) =>
        actions.RunAsync(caller, TallyAudit.StopAttendeeMessage, slug, Needs.Write | Needs.AnyState, async _ =>
        {
            var message = await GetAsync(caller, slug, id, CancellationToken.None);
            await store.StopAsync(id, CancellationToken.None);
            return message with { IsStopped = true, EstimatedEnd = null };
        });

    public Task<AttendeeMessage> ResumeAttendeeMessageAsync(Caller caller, string slug, Guid id) =>
        actions.RunAsync(caller, TallyAudit.ResumeAttendeeMessage, slug, Needs.Write | Needs.LateCheck, async access =>
        {
            var message = await GetAsync(caller, slug, id, CancellationToken.None);
            await EnsureCanSendAsync(access);
            await store.ResumeAsync(id, CancellationToken.None);
            return await AddEndAsync(message with { IsStopped = false }, CancellationToken.None);
        });

    public async Task<AttendeeMessage> GetAsync(
        Caller caller,
        string slug,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Exists);
        var message = await store.FindAsync(slug, id, cancellationToken)
            ?? throw new ProblemException(Problem.NotFound);
        return await AddEndAsync(message, cancellationToken);
    }

    public async Task<ListPage<AttendeeMessage>> ListAsync(
        Caller caller,
        string slug,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Exists);
        return await cache.ReadAsync(
            caller,
            (slug, query),
            page => PollLifetimes.GetLifetime(page.Items.Sum(message => message.Counts.Total), s_largeListLifetime),
            async cancel => await AddEndsAsync(await store.ListAsync(slug, query, cancel), cancel),
            cancellationToken
        );
    }

    public async Task<ListPage<MessageFailure>> ListMessageFailuresAsync(
        Caller caller,
        string slug,
        Guid id,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Write);
        await GetAsync(caller, slug, id, cancellationToken);
        await access.RecordReadAsync(TallyAudit.ListMessageFailures);
        return await store.ListFailuresAsync(id, query, cancellationToken);
    }

    private async Task<AttendeeMessage> AddEndAsync(AttendeeMessage message, CancellationToken cancellationToken) =>
        (await AddEndsAsync(new([message], Total: 1), cancellationToken)).Items[0];

    private async Task<ListPage<AttendeeMessage>> AddEndsAsync(
        ListPage<AttendeeMessage> page,
        CancellationToken cancellationToken
    )
    {
        if (!page.Items.Any(message => message is { IsStopped: false, Counts.Waiting: > 0 }))
        {
            return page;
        }

        var forecast = await forecaster.ReadAsync(cancellationToken);
        return page.Select(message => message with { EstimatedEnd = forecast.EstimateMessageEnd(message.Id) });
    }

    private async Task<IReadOnlyList<Addressee>> PrepareAsync(CampaignAccess access, MessageAudience audience)
    {
        await actionLimiter.CountMailingAsync(access.Caller, CancellationToken.None);
        var addressees = await audiences.ListAsync(access.Caller, access.Slug, audience, CancellationToken.None);
        await EnsureCanSendAsync(access);
        return addressees.Any(addressee => addressee.Recipient.Length > 0)
            ? addressees
            : throw new ProblemException(TallyProblems.NoRecipients);
    }

    private async Task EnsureCanSendAsync(CampaignAccess access)
    {
        await access.RequireAsync(Needs.Editable);
        if (mailServer.Current.Host is null)
        {
            throw new ProblemException(TicketMailService.NoMailServer);
        }
    }
}
