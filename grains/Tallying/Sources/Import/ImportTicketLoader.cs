using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Loads the tickets for a plan. Of past sessions, a small file needs only those that it refers to.</summary>
public sealed class ImportTicketLoader(ImportTicketStore store, TicketStore tickets, ImportBaselineStore baselines)
{
    /// <summary>For a larger file, the lookups and a second plan can cost more than reading all tickets.</summary>
    private const int MaxRowsForLookups = 2_000;

    /// <summary>A ticket that is found can lead to a further lookup, such as that of the next equal row.</summary>
    private const int MaxRounds = 4;

    /// <summary>Returns the plan that all tickets would give, and the tickets that it rests on.</summary>
    /// <param name="known">The campaign without its tickets.</param>
    internal async Task<(ImportPlan Plan, EventTickets Known)> LoadAndPlanAsync(
        string campaign,
        ImportTable table,
        EventTickets known,
        CancellationToken cancellationToken
    )
    {
        var hasPast = known.Sessions.Values.Any(session => session.End <= known.Now);
        if (
            hasPast
            && table.Rows.Count <= MaxRowsForLookups
            && await TryPlanWithLookupsAsync(campaign, table, known, cancellationToken) is { } planned
        )
        {
            return planned;
        }

        known = await LoadAllAsync(campaign, known, cancellationToken);
        return (ImportPlanner.Plan(AttendeeFileReader.Read(table, known), known), known);
    }

    internal async Task<EventTickets> LoadAllAsync(
        string campaign,
        EventTickets known,
        CancellationToken cancellationToken
    )
    {
        var found = await tickets.ListPrintableAsync(campaign, since: null, cancellationToken);
        return known with
        {
            Tickets = [.. found.Select(ticket => ticket.Certificate)],
            Baselines = await baselines.ListAsync(campaign, cancellationToken),
            WalkIns = found.Where(ticket => ticket.IsWalkIn).Select(ticket => ticket.Certificate.Id).ToHashSet(),
        };
    }

    /// <summary>Plans with the current tickets, and again while the plan's lookups find further ones.</summary>
    private async Task<(ImportPlan, EventTickets)?> TryPlanWithLookupsAsync(
        string campaign,
        ImportTable table,
        EventTickets known,
        CancellationToken cancellationToken
    )
    {
        var current = known.Sessions.Values.Where(session => session.End > known.Now).Select(session => session.Id);
        var missing = await store.ListCurrentAsync(campaign, current, cancellationToken);
        var loaded = new List<ImportedCertificate>();
        for (var round = 0; round < MaxRounds; round++)
        {
            loaded.AddRange(await store.ReadAsync(missing, cancellationToken));
            var lookups = new TicketLookups();
            known = known with
            {
                Tickets = [.. loaded.OrderBy(row => row.Change).Select(row => row.Certificate)],
                Baselines = loaded
                    .Where(row => row.Baseline is not null)
                    .ToDictionary(row => row.Certificate.Id, row => row.Baseline!),
                WalkIns = loaded.Where(row => row.IsWalkIn).Select(row => row.Certificate.Id).ToHashSet(),
                Lookups = lookups,
            };
            var plan = ImportPlanner.Plan(AttendeeFileReader.Read(table, known), known);
            lookups.AddKeysOf(plan, known.Secret);
            var found = await store.FindAsync(campaign, lookups, cancellationToken);
            missing = [.. found.Except(known.Tickets.Select(ticket => ticket.TicketId))];
            if (missing.IsEmpty)
            {
                return lookups.NeedsAllTickets ? null : (plan, known);
            }
        }

        return null;
    }
}
