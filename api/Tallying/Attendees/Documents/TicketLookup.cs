namespace Actors.Api.Tallying.Attendees;

/// <summary>Loads tickets without activating their grains. It checks no scope.</summary>
internal sealed class TicketLookup(
    IGrainFactory grains,
    TicketStore ticketStore,
    AttestationReader attestations,
    CertificateStore certificates,
    CertificateSecrets secrets,
    EventSessionStore sessions,
    TicketTimesStore times,
    TicketSchedules schedules,
    EntryRulesLookup rules,
    TimeProvider time
)
{
    /// <summary>Returns what a campaign's tickets have in common, or null if the campaign does not exist.</summary>
    public async Task<TicketContext?> FindContextAsync(string slug)
    {
        if (!TextRules.IsSlug(slug) || await grains.GetCampaignGrain(slug).GetAsync() is not { } campaign)
        {
            return null;
        }

        var secret = await secrets.FindAsync(slug);
        return secret is null ? null : new TicketContext(campaign, await rules.GetCurrentAsync(slug), secret);
    }

    /// <summary>Returns the ticket of a link in any status, or null if it does not exist or the key is wrong.</summary>
    /// <param name="uuid">The certificate's UUID, or <see cref="TicketLinks.SampleSegment"/>.</param>
    public async Task<IssuedTicket?> FindByLinkAsync(
        string slug,
        string uuid,
        string? key,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var id = Guid.Empty;
        var isWellFormed =
            TextRules.IsSlug(slug) && (uuid == TicketLinks.SampleSegment || Uuids.TryParse(uuid, out id));
        if (!isWellFormed || key is null)
        {
            return null;
        }

        var secret = await secrets.FindAsync(slug);
        if (secret?.VerifyAccessKey(id, key) != true || await FindContextAsync(slug) is not { } context)
        {
            return null;
        }

        if (id == Guid.Empty)
        {
            return await CreateSampleAsync(context, language, site: "", cancellationToken);
        }

        var ticket = await FindAsync(context, id, site: "", cancellationToken);
        if (ticket is null or { Status: TicketStatus.Erased })
        {
            return ticket;
        }

        var offer = await attestations.FindAsync(slug, id, context.Rules, cancellationToken);
        var hasBalance = PassRules.HasBalance(context.Rules, ticket.Validity.Type?.Id);
        return ticket with
        {
            EntriesLeft = hasBalance ? await FindEntriesLeftAsync(id, context.Rules) : null,
            AttestationOffer = offer,
        };
    }

    /// <summary>Returns a ticket in any status, or null if it does not exist.</summary>
    /// <param name="site">See <see cref="TicketLinks.Site"/>.</param>
    public async Task<IssuedTicket?> FindAsync(
        TicketContext context,
        Guid id,
        string site,
        CancellationToken cancellationToken
    )
    {
        if (await ticketStore.FindPrintableAsync(context.Campaign.Slug, id, cancellationToken) is not { } printable)
        {
            return null;
        }

        var status = await GetStatusAsync(context, printable.Certificate, cancellationToken);
        return await schedules.AddAsync(
            context.CreateTicket(printable, site) with
            {
                Status = status,
            },
            cancellationToken
        );
    }

    /// <summary>
    /// Makes up a ticket for previews and tests. It is for every session if the latest real ticket is, and otherwise
    /// for the next session.
    /// </summary>
    public async Task<IssuedTicket> CreateSampleAsync(
        TicketContext context,
        Language language,
        string site,
        CancellationToken cancellationToken
    )
    {
        if (
            context.Rules.Event.HasSessions
            && await times.IsLatestForAllSessionsAsync(context.Campaign.Slug, cancellationToken)
        )
        {
            var sample = context.CreateSample(language, site, session: null);
            var always = new Expectation(
                SessionId: null,
                SessionScope.Every,
                sample.Validity.Type?.Id,
                new(DateTimeOffset.UnixEpoch, DateTimeOffset.MaxValue)
            );
            return await schedules.AddAsync(sample with { Attendance = always }, cancellationToken);
        }

        var next = await sessions.ListNextAsync(context.Campaign.Slug, time.GetUtcNow(), limit: 1, cancellationToken);
        return context.CreateSample(language, site, next is [var session] ? new(session.Start, session.End) : null);
    }

    /// <summary>Returns the SEQUENCE of a ticket's calendar entries.</summary>
    /// <remarks>
    /// They depend on the rules, the event's name and the ticket. The sum of their revisions only rises. It is never
    /// 0, so that it also replaces an entry that a calendar holds with that sequence.
    /// </remarks>
    public async Task<int> GetCalendarSequenceAsync(IssuedTicket ticket, CancellationToken cancellationToken)
    {
        var history = await grains.GetEntryRulesGrain(ticket.Links.Campaign).GetAsync();
        var revision = await times.GetRevisionAsync(ticket.Links.Campaign, ticket.Links.Certificate, cancellationToken);
        return int.CreateSaturating(history.Revision + revision);
    }

    private async Task<int?> FindEntriesLeftAsync(Guid id, EntryRules current) =>
        await certificates.FindAsync(id) is { Content: { } certificate } stored
            ? PassRules.GetEntriesLeft(current, certificate.GetCurrentTerms(), stored.State)
            : null;

    private async Task<TicketStatus> GetStatusAsync(
        TicketContext context,
        CertificateInfo certificate,
        CancellationToken cancellationToken
    )
    {
        // The rows of a closed campaign are erased in the background, so this one may still be intact.
        if (certificate.Erased || context.Campaign.Lifecycle is { Stage: not CampaignStage.Open })
        {
            return TicketStatus.Erased;
        }

        if (certificate.Revoked && await ticketStore.IsTransferredAsync(certificate.Id, cancellationToken))
        {
            return TicketStatus.Transferred;
        }

        // A replaced certificate keeps its session, but the ticket may have moved to another one since.
        var slug = context.Campaign.Slug;
        var current = certificate.Revoked
            ? (await ticketStore.ListCertificatesAsync(certificate.TicketId, cancellationToken)).LastOrDefault(
                certificate
            )
            : certificate;

        // The sessions that took place before their event was called off keep their tickets.
        var session = await sessions.FindAsync(slug, current.SessionId, cancellationToken);
        if (session?.IsCalledOff ?? context.Rules.Event.IsCalledOff)
        {
            return TicketStatus.CalledOff;
        }

        if (!certificate.Revoked)
        {
            return certificate.Blocked ? TicketStatus.Blocked : TicketStatus.Valid;
        }

        return current.Id == certificate.Id ? TicketStatus.Revoked : TicketStatus.Replaced;
    }
}
