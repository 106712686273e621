namespace Actors.Api.Tallying.Mail;

/// <summary>Sends messages to a campaign's attendees, and reports on their delivery.</summary>
internal sealed class AttendeeMessageService(
    IGrainFactory grains,
    AttendeeMessageStore store,
    AudienceService audiences,
    TicketLookup tickets,
    EventSites sites,
    MailServerProvider mailServer,
    PollCache cache,
    ActionLimiter actions,
    AuditTrail audit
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
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Write,
            slug,
            slug,
            async () =>
            {
                var context = await tickets.FindContextAsync(slug)
                    ?? throw new ProblemException(TallyProblems.CampaignUnknown);
                var site = await sites.ChooseAsync(caller, slug);
                var template = request.Message.ToTemplate(context, site, fieldPrefix: "message.");
                var audience = request.Audience ?? new();
                var isNew = await store.FindAsync(slug, id, CancellationToken.None) is null;
                var addressees = isNew ? await PrepareAsync(caller, slug, audience) : [];
                if (!await store.AddAsync(id, template, audience, addressees, CancellationToken.None))
                {
                    throw new ProblemException(Problem.Conflict, Translatable("Another message has this ID."));
                }

                cache.Invalidate(caller);
                return await GetAsync(caller, slug, id, CancellationToken.None);
            },
            message => $"{message.Counts.Total} mails"
        );

    public Task<AttendeeMessage> StopAttendeeMessageAsync(Caller caller, string slug, Guid id) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Write, slug, slug, async () =>
        {
            var message = await GetAsync(caller, slug, id, CancellationToken.None);
            await store.StopAsync(id, CancellationToken.None);
            cache.Invalidate(caller);
            return message with { IsStopped = true };
        });

    public Task<AttendeeMessage> ResumeAttendeeMessageAsync(Caller caller, string slug, Guid id) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Write, slug, slug, async () =>
        {
            var message = await GetAsync(caller, slug, id, CancellationToken.None);
            await EnsureCanSendAsync(slug);
            await store.ResumeAsync(id, CancellationToken.None);
            cache.Invalidate(caller);
            return message with { IsStopped = false };
        });

    public async Task<AttendeeMessage> GetAsync(
        Caller caller,
        string slug,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Write, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        return await store.FindAsync(slug, id, cancellationToken) ?? throw new ProblemException(Problem.NotFound);
    }

    public async Task<ListPage<AttendeeMessage>> ListAsync(
        Caller caller,
        string slug,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Write, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        return await cache.ReadAsync(
            caller,
            (slug, query),
            page => PollLifetimes.GetLifetime(page.Items.Sum(message => message.Counts.Total), s_largeListLifetime),
            cancel => store.ListAsync(slug, query, cancel),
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
        await GetAsync(caller, slug, id, cancellationToken);
        await audit.AddAccessAsync(caller, slug);
        return await store.ListFailuresAsync(id, query, cancellationToken);
    }

    private async Task<IReadOnlyList<Addressee>> PrepareAsync(Caller caller, string slug, MessageAudience audience)
    {
        await actions.CountMailingAsync(caller, CancellationToken.None);
        var addressees = await audiences.ListAsync(caller, slug, audience, CancellationToken.None);
        await EnsureCanSendAsync(slug);
        return addressees.Any(addressee => addressee.Recipient.Length > 0)
            ? addressees
            : throw new ProblemException(TallyProblems.NoRecipients);
    }

    private async Task EnsureCanSendAsync(string slug)
    {
        await grains.EnsureCampaignIsEditableAsync(slug);
        if (mailServer.Current.Host is null)
        {
            throw new ProblemException(CodeService.NoMailServer);
        }
    }
}
