using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Loads what <see cref="ImportPlanner"/> needs to know about a campaign, and calls it.</summary>
public sealed class ImportPlanLoader(
    IGrainFactory grains,
    Tickets tickets,
    ImportTicketLoader ticketLoader,
    TicketUsageStore usages,
    EventSessionStore sessions,
    SignUpStore signUps,
    CertificateSecrets secrets,
    TimeProvider time
)
{
    private const int MaxConcurrentTransfers = 16;
    private const int TicketsPerRead = 1_000;

    /// <summary>As many as the API reports.</summary>
    private const int MaxMissing = 1_000;

    /// <summary>Returns the plan for a file, or null if the campaign does not exist.</summary>
    /// <exception cref="TooManyTicketsException">The quantities add up to too many tickets.</exception>
    /// <exception cref="PlanTooLargeException">The file and the event do not fit into memory.</exception>
    public async Task<ImportPlan?> PlanAsync(
        string slug,
        ImportTable table,
        bool mayShowTickets,
        CancellationToken cancellationToken
    )
    {
        if (!TextRules.IsSlug(slug) || await secrets.FindAsync(slug) is not { } secret)
        {
            return null;
        }

        var plan = await CreatePlanAsync(slug, table, await LoadEventAsync(), cancellationToken);

        // A ticket whose transfer was interrupted looks revoked until its replacement exists.
        var resumed = await FanOut.RunAndCountAsync(
            plan.Rows.Where(row => row.Result.Problem == AttendeeRowProblems.TicketRevoked).ToList(),
            MaxConcurrentTransfers,
            row => tickets.FinishReplacementAsync(slug, row.CertificateId),
            cancellationToken
        );
        return resumed == 0 ? plan : await CreatePlanAsync(slug, table, await LoadEventAsync(), cancellationToken);

        async Task<EventTickets> LoadEventAsync() =>
            (await LoadWithoutTicketsAsync(slug, secret, cancellationToken)) with
            {
                MayBeShown = mayShowTickets,
                MaxMissing = MaxMissing,
            };
    }

    /// <summary>Returns all attendees whom a file does not mention. It reads the whole campaign.</summary>
    /// <param name="issuedBy">Leaves out later tickets, which the user cannot have meant to select.</param>
    public async Task<IReadOnlyList<ExistingRecord>> ListMissingAsync(
        string slug,
        ImportTable table,
        DateTimeOffset issuedBy,
        CancellationToken cancellationToken
    )
    {
        if (await secrets.FindAsync(slug) is not { } secret)
        {
            return [];
        }

        var withoutTickets = await LoadWithoutTicketsAsync(slug, secret, cancellationToken);
        var (plan, known) = await ticketLoader.LoadAndPlanAsync(slug, table, withoutTickets, cancellationToken);
        var later = known.Tickets.Where(ticket => ticket.GetIssueTime() > issuedBy).Select(ticket => ticket.Id);
        return [.. plan.Missing!.ExceptBy(later, record => record.Id)];
    }

    private async Task<EventTickets> LoadWithoutTicketsAsync(
        string slug,
        CertificateSecret secret,
        CancellationToken cancellationToken
    )
    {
        var all = await sessions.ListAsync(slug, Entitlements.Always, EventSession.MaxPerCampaign, cancellationToken);
        var rules = await grains.GetEntryRulesGrain(slug).GetAsync();
        return new(secret, rules, [], ImmutableDictionary<Guid, byte[]>.Empty)
        {
            Sessions = all.ToDictionary(session => session.Id),
            Now = time.GetUtcNow(),
        };
    }

    private async Task<ImportPlan> CreatePlanAsync(
        string slug,
        ImportTable table,
        EventTickets withoutTickets,
        CancellationToken cancellationToken
    )
    {
        var (plan, known) = await ticketLoader.LoadAndPlanAsync(slug, table, withoutTickets, cancellationToken);

        // Passages are costly to read, and only the plan shows for which few tickets they matter.
        var used = new HashSet<Guid>();
        var moved = plan.Rows.Where(row => row is { JoinsSession: true, Ticket: not null });
        foreach (var rows in SpareTicketRules.ListInterchangeable(plan.Rows).Concat(moved).Chunk(TicketsPerRead))
        {
            var found = await usages.ReadAsync(slug, rows.Select(row => row.CertificateId), cancellationToken);
            used.UnionWith(found.Keys.Where(id => found[id].Passages > 0));
        }

        var others = await CountOtherPlacesAsync(slug, plan, known);
        var bookings = plan.Rows.Select(row => row.Ticket?.Booking?.Id).OfType<Guid>();
        var needsAnswers = known.MayBeShown && !table.MetadataColumns.IsEmpty;
        var answers = needsAnswers ? await signUps.ListAnswersAsync(slug, bookings, cancellationToken) : [];
        return used.Count + others.Count + answers.Count == 0
            ? plan
            : ImportPlanner.Plan(plan.File, known with { Used = used, OtherPlaces = others, SignUpAnswers = answers });
    }

    private async Task<Dictionary<Guid, int>> CountOtherPlacesAsync(string slug, ImportPlan plan, EventTickets known)
    {
        var limited = plan
            .Rows.Where(row => row.JoinsSession)
            .Select(row => row.SessionId)
            .OfType<Guid>()
            .Distinct()
            .Where(id =>
                known.Sessions.GetValueOrDefault(id) is { Places: not null } session && session.End > known.Now
            )
            .ToImmutableArray();
        if (limited.IsEmpty)
        {
            return [];
        }

        var places = await grains.GetSignUpGrain(slug).GetSessionPlacesAsync(limited);
        return places
            .Select(pair => (pair.Key, Count: pair.Value.Total.CountPromised() + pair.Value.TicketsWithoutSession))
            .Where(pair => pair.Count > 0)
            .ToDictionary();
    }
}
