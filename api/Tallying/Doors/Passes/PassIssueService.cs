namespace Actors.Api.Tallying.Doors;

/// <summary>Issues a ticket and emails it in one step. A repeated request completes an interrupted one.</summary>
internal sealed class PassIssueService(
    Tickets tickets,
    WalkInSessions sessions,
    WalkInPlaces places,
    TicketStore ticketStore,
    TicketOriginStore origins,
    EntryRulesLookup rules,
    NewTicketMailer mailer,
    ActionLimiter limiter,
    CampaignActions actions
)
{
    private static readonly ActionLimit s_limit = ActionLimit.ForRequests("desk-members", 120);

    public Task<IssuedPass> IssuePassAsync(Caller caller, string slug, IssuePassRequest request)
    {
        // The UUID is derived, so that the desk cannot name another certificate.
        var id = HashedUuid.Create(Encoding.UTF8.GetBytes($"member:{slug}:{request.RequestId}"));
        return actions.RunAsync(
            caller,
            TallyAudit.IssuePass,
            slug,
            Needs.Write | Needs.OrDesk | Needs.Exists | Needs.Editable,
            $"{id}",
            async access =>
            {
                var current = await rules.GetCurrentAsync(slug);
                var details = request.ToDetails(current);
                await access.RequireAsync(PassAccess.GetIssuingNeeds(current.FindType(request.Type)));
                await limiter.CountAsync(caller, s_limit, CancellationToken.None);
                var session = await CreateAsync(slug, id, details);
                if (session is not null)
                {
                    await origins.MarkDeskWalkInAsync(id, CancellationToken.None);
                }

                if (!caller.HasScope(TallyScopes.Write, slug))
                {
                    await origins.MarkFromDeskAsync(id, CancellationToken.None);
                }

                var isEmailQueued = await mailer.TryQueueAsync(caller, slug, id);
                return new IssuedPass(id, isEmailQueued, await places.FindOverbookedAsync(slug, session, [id]));
            }
        );
    }

    /// <summary>Returns the figures of the session that a new ticket of a type would overbook, or null.</summary>
    public async Task<FullSession?> FindFullSessionAsync(Caller caller, string slug, string? type)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.OrDesk | Needs.Exists);
        return await places.FindFullAsync(slug, await sessions.ChooseAsync(slug, type, stated: null));
    }

    /// <summary>Emails a ticket that staff have just added. Returns false if it cannot be sent.</summary>
    public Task<bool> SendNewTicketAsync(Caller caller, string slug, Guid id) =>
        actions.RunAsync(caller, TallyAudit.SendNewTicket, slug, Needs.Write | Needs.Editable, $"{id}", async _ =>
        {
            await limiter.CountMailingAsync(caller, CancellationToken.None);
            return await mailer.TryQueueAsync(caller, slug, id);
        });

    /// <summary>Returns the ticket's session, or null.</summary>
    private async Task<Guid?> CreateAsync(string slug, Guid id, TicketEdit details)
    {
        if (await ticketStore.FindAsync(slug, id, CancellationToken.None) is not { } known)
        {
            details = details with { SessionId = await sessions.ChooseAsync(slug, details.Type, stated: null) };
            TallyProblems.ThrowIfRejected(await tickets.IssueAsync(slug, new NewTicket(id, details)));
            return details.SessionId;
        }

        if (known.NameOrEmpty != details.Name || known.Email != details.Email || known.Type != details.Type)
        {
            throw new ProblemException(PassProblems.IdInUse);
        }

        return known.SessionId;
    }
}
