using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Loads the tickets for a plan. In a large event, a small file needs only those that it can match.</summary>
public sealed class ImportTicketLoader(ImportTicketStore store, TicketSearchStore searches)
{
    /// <summary>For a larger file, the lookups and further plans can cost more than reading all tickets.</summary>
    private const int MaxRowsForLookups = 2_000;

    /// <summary>A smaller event is read whole, as the list of missing attendees would read most of it anyway.</summary>
    private const int MinTicketsForLookups = 1_500;

    private const int MinTicketsPerRow = 5;

    /// <summary>A search tests every ticket of a session. Beyond this many, reading those tickets is cheaper.</summary>
    private const int MaxSearchesPerSession = 60;

    /// <summary>A ticket that is found can lead to a further lookup, such as that of the next equal row.</summary>
    private const int MaxRounds = 8;

    /// <summary>Returns the plan that all tickets would give, and the tickets that it rests on.</summary>
    /// <param name="known">The campaign without its tickets.</param>
    /// <exception cref="PlanTooLargeException">The file must be split.</exception>
    internal async Task<(ImportPlan Plan, EventTickets Known)> LoadAndPlanAsync(
        string campaign,
        ImportTable table,
        EventTickets known,
        CancellationToken cancellationToken
    )
    {
        var minTickets = Math.Max(MinTicketsForLookups, table.Rows.Count * MinTicketsPerRow);
        if (
            table.Rows.Count <= MaxRowsForLookups
            && known.MaxMissing is not null
            && await store.HasMoreThanAsync(campaign, minTickets, cancellationToken)
            && await TryPlanWithLookupsAsync(campaign, table, known, cancellationToken) is { } planned
        )
        {
            return planned;
        }

        await EnsureFitsAsync(campaign, table, cancellationToken);
        known = await LoadAllAsync(campaign, known, cancellationToken);
        return (ImportPlanner.Plan(AttendeeFileReader.Read(table, known), known), known);
    }

    internal async Task<EventTickets> LoadAllAsync(
        string campaign,
        EventTickets known,
        CancellationToken cancellationToken
    )
    {
        var loaded = new LoadedTickets();
        await loaded.AddAsync(store.ReadAllAsync(campaign, cancellationToken));
        return loaded.ApplyTo(known);
    }

    /// <summary>Plans again while the plan's lookups find further tickets. Returns null if it needs them all.</summary>
    internal async Task<(ImportPlan Plan, EventTickets Known)?> TryPlanWithLookupsAsync(
        string campaign,
        ImportTable table,
        EventTickets known,
        CancellationToken cancellationToken
    )
    {
        var loaded = new LoadedTickets();
        var searched = new HashSet<TicketSearch>();
        var wholeSessions = new HashSet<Guid?>();
        await LoadAsync(await store.ListOutsideIndexAsync(campaign, cancellationToken));
        for (var round = 0; round < MaxRounds; round++)
        {
            var lookups = new TicketLookups();
            known = loaded.ApplyTo(known) with { Lookups = lookups };
            var plan = ImportPlanner.Plan(AttendeeFileReader.Read(table, known), known);
            lookups.AddKeysOf(plan, known);

            // Look up indexed keys, such as barcodes, first. A row that one matches needs no slow search by name.
            var closedSessions = known
                .Sessions.Values.Where(session => session.End <= known.Now && !lookups.Sessions.Contains(session.Id))
                .Select(session => session.Id);
            if (await LoadAsync(await store.FindAsync(campaign, lookups, closedSessions, cancellationToken)))
            {
                continue;
            }

            var crowded = lookups
                .Searches.CountBy(search => search.SessionId.GetValueOrDefault())
                .Where(count => count.Value > MaxSearchesPerSession)
                .Select(count => count.Key == Guid.Empty ? (Guid?)null : count.Key);
            lookups.WholeSessions.UnionWith(crowded);
            if (lookups.NeedsAllTickets || (known.Sessions.Count == 0 && lookups.WholeSessions.Count > 0))
            {
                return null;
            }

            var hasFound = await SearchAsync(lookups);
            if (known.Totals is null)
            {
                known = known with { Totals = await CountAsync(lookups) };
                await LoadFirstMissingAsync(lookups);
            }
            else if (!hasFound && !await LoadSamplesAsync(lookups.Samples))
            {
                return (plan, known);
            }
        }

        return null;

        TicketScope GetScope(Guid? session) => new(campaign, session, IsWholeEvent: known.Sessions.Count == 0);

        async Task<bool> LoadAsync(IEnumerable<Guid> certificates)
        {
            var countBefore = loaded.Count;
            var further = certificates.Distinct().Where(id => !loaded.Contains(id)).ToList();
            await loaded.AddAsync(store.ReadAsync(campaign, further, cancellationToken));
            return loaded.Count > countBefore;
        }

        async Task<bool> SearchAsync(TicketLookups lookups)
        {
            var found = new List<Guid>();
            foreach (var session in lookups.WholeSessions.Where(wholeSessions.Add))
            {
                found.AddRange(await searches.ListAllAsync(GetScope(session), cancellationToken));
            }

            var pending = lookups.Searches.Where(search =>
                !wholeSessions.Contains(search.SessionId) && searched.Add(search)
            );
            foreach (var same in pending.GroupBy(search => (search.SessionId, search.Kind), search => search.Text))
            {
                var scope = GetScope(same.Key.SessionId);
                found.AddRange(await searches.SearchAsync(scope, same.Key.Kind, [.. same], cancellationToken));
            }

            return await LoadAsync(found);
        }

        async Task<TicketTotals> CountAsync(TicketLookups lookups)
        {
            var listable = 0;
            foreach (var session in lookups.Sessions.Where(_ => known.MayBeShown))
            {
                listable += await searches.CountListableAsync(GetScope(session), cancellationToken);
            }

            var limited = lookups.Sessions.OfType<Guid>().Where(id => known.Sessions[id].Places is not null);
            return new(listable, await store.CountBySessionAsync(limited, cancellationToken));
        }

        Task<bool> LoadFirstMissingAsync(TicketLookups lookups) =>
            LoadSamplesAsync(
                lookups
                    .Sessions.Where(_ => known.MayBeShown)
                    .Select(session => new TicketSample(session, known.MaxMissing.GetValueOrDefault()))
            );

        async Task<bool> LoadSamplesAsync(IEnumerable<TicketSample> samples)
        {
            var found = new List<Guid>();
            foreach (var sample in samples)
            {
                // The first tickets may be loaded already.
                var enlarged = sample with { Count = sample.Count + loaded.Count };
                found.AddRange(await searches.ListFirstAsync(GetScope(sample.SessionId), enlarged, cancellationToken));
            }

            return await LoadAsync(found);
        }
    }

    private async Task EnsureFitsAsync(string campaign, ImportTable table, CancellationToken cancellationToken)
    {
        if (table.Rows.Count <= MaxRowsForLookups)
        {
            return;
        }

        var ticketCount = await store.CountAsync(campaign, cancellationToken);
        var maxRows = PlanMemory.GetMaxRows(table, ticketCount);
        if (table.Rows.Count > maxRows)
        {
            var thousands = (int)(maxRows / 1_000 * 1_000);
            throw new PlanTooLargeException(ticketCount, Math.Max(MaxRowsForLookups, thousands));
        }
    }
}
