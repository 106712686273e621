using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Loads what <see cref="ImportPlanner"/> needs to know about a campaign, and calls it.</summary>
public sealed class ImportPlanLoader(
    IGrainFactory grains,
    Tickets tickets,
    TicketStore ticketStore,
    ImportBaselineStore baselines,
    TicketUsageStore usages,
    EventSessionStore sessions,
    SignUpStore signUps,
    CertificateSecrets secrets,
    TimeProvider time
)
{
    private const int MaxConcurrentTransfers = 16;
    private const int TicketsPerRead = 1_000;

    /// <summary>Returns the plan for a file, or null if the campaign does not exist.</summary>
    /// <exception cref="TooManyTicketsException">The quantities add up to too many tickets.</exception>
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

        var plan = await CreatePlanAsync(slug, table, await LoadAsync(), cancellationToken);

        // A ticket whose transfer was interrupted looks revoked until its replacement exists.
        var resumed = await FanOut.RunAndCountAsync(
            plan.Rows.Where(row => row.Result.Problem == AttendeeRowProblems.TicketRevoked).ToList(),
            MaxConcurrentTransfers,
            row => tickets.FinishReplacementAsync(slug, row.CertificateId),
            cancellationToken
        );
        return resumed == 0 ? plan : await CreatePlanAsync(slug, table, await LoadAsync(), cancellationToken);

        async Task<EventTickets> LoadAsync()
        {
            var found = await ticketStore.ListPrintableAsync(slug, since: null, cancellationToken);
            var known = found.Select(ticket => ticket.Certificate).ToList();
            var stored = await baselines.ListAsync(slug, cancellationToken);
            var all = await sessions.ListAsync(
                slug,
                Entitlements.Always,
                EventSession.MaxPerCampaign,
                cancellationToken
            );
            var needsAnswers = mayShowTickets && !table.MetadataColumns.IsEmpty;
            return new(secret, await grains.GetEntryRulesGrain(slug).GetAsync(), known, stored)
            {
                WalkIns = found.Where(ticket => ticket.IsWalkIn).Select(ticket => ticket.Certificate.Id).ToHashSet(),
                MayBeShown = mayShowTickets,
                Sessions = all.ToDictionary(session => session.Id),
                SignUpAnswers = needsAnswers ? await signUps.ListAnswersAsync(slug, cancellationToken) : [],
                Now = time.GetUtcNow(),
            };
        }
    }

    private async Task<ImportPlan> CreatePlanAsync(
        string slug,
        ImportTable table,
        EventTickets known,
        CancellationToken cancellationToken
    )
    {
        var file = AttendeeFileReader.Read(table, known);
        var plan = ImportPlanner.Plan(file, known);

        // Passages are costly to read, and only the plan shows for which few tickets they matter.
        var used = new HashSet<Guid>();
        var moved = plan.Rows.Where(row => row is { JoinsSession: true, Ticket: not null });
        foreach (var rows in SpareTicketRules.ListInterchangeable(plan.Rows).Concat(moved).Chunk(TicketsPerRead))
        {
            var found = await usages.ReadAsync(slug, rows.Select(row => row.CertificateId), cancellationToken);
            used.UnionWith(found.Keys.Where(id => found[id].Passages > 0));
        }

        var promised = await CountPromisedAsync(slug, plan, known);
        return used.Count + promised.Count == 0
            ? plan
            : ImportPlanner.Plan(file, known with { Used = used, Promised = promised });
    }

    private async Task<Dictionary<Guid, int>> CountPromisedAsync(string slug, ImportPlan plan, EventTickets known)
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
            .Where(pair => pair.Value.Total.CountPromised() > 0)
            .ToDictionary(pair => pair.Key, pair => pair.Value.Total.CountPromised());
    }
}
