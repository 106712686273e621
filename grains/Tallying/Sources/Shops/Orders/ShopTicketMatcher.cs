using Actors.Privacy;

namespace Actors.Tallying.Sources;

/// <summary>Finds the certificates of a shop's tickets: by their stored row, derived UUID or barcode.</summary>
internal sealed class ShopTicketMatcher(
    ShopTicketStore store,
    TicketUsageStore usages,
    BarcodeStore barcodes,
    Tickets tickets,
    TicketStore ticketStore,
    ErasureStore erasures
)
{
    /// <summary>
    /// How many of a new ticket's UUIDs are checked for an erasure. After a restore, the ticket may have been removed
    /// and added again in the time that was lost.
    /// </summary>
    private const int CheckedAttempts = 4;

    /// <summary>How many later holders are checked too. Their certificates may have been lost or deleted.</summary>
    private const int CheckedResales = 2;

    /// <param name="addsDeleted">Whether a ticket whose certificate was deleted gets a new one.</param>
    public async Task<List<ShopTicketMatch>> MatchAsync(
        ShopLink link,
        CertificateSecret secret,
        IReadOnlyList<ShopTicket> sold,
        bool addsDeleted,
        CancellationToken cancellationToken
    )
    {
        var searches = await Task.WhenAll(
            sold.Select(ticket => StartSearchAsync(link, secret, ticket, cancellationToken))
        );
        await FindByRowAsync(link, searches, addsDeleted, cancellationToken);
        await FindByDerivedIdAsync(link, Array.FindAll(searches, IsOpen), cancellationToken);
        await FindByBarcodeAsync(link, Array.FindAll(searches, IsOpen), cancellationToken);
        var erased = await erasures.ListRequestedAsync(
            ErasureKeys.AttendeeKind,
            searches.SelectMany(GetErasureIds),
            cancellationToken
        );

        var matches = new List<ShopTicketMatch>();
        foreach (var search in searches)
        {
            var current = await FindCurrentAsync(link.Campaign, search.First, cancellationToken);
            var isTaken = search.Owner is not null && search.Owner != current?.Ticket.Id;
            matches.Add(
                new(search.Ticket, search.Row, current)
                {
                    IsLinked = search.IsLinked,
                    Barcode = isTaken ? null : search.Barcode,
                    BarcodeProblem = search switch
                    {
                        { Ticket.IsPartial: true } => null,
                        { Barcode: null } => ShopProblemKind.Invalid,

                        // The barcode of a ticket that staff replaced stays on the revoked certificate.
                        { First: not { IsReplaced: true } } when isTaken => ShopProblemKind.BarcodeTaken,
                        _ => null,
                    },
                    WasTransferred =
                        search.First is { IsReplaced: true } replaced
                        && await ticketStore.IsTransferredAsync(replaced.Ticket.Id, cancellationToken),
                    IsErased =
                        search.First?.Ticket is { Erased: true, Deleted: false }
                        || erased.Overlaps(GetErasureIds(search)),
                }
            );
        }

        return matches;
    }

    private static bool IsOpen(Search search) => search.First is null;

    private static IEnumerable<string> GetErasureIds(Search search) =>
        search.First switch
        {
            null => Enumerable
                .Range(0, search.Attempt + CheckedAttempts)
                .Select(search.DeriveId)
                .SelectMany(search.ListHolderIds),
            { IsReplaced: false } => search.ListHolderIds(search.Row.Certificate),
            _ => [$"{search.Row.Certificate}"],
        };

    private async Task<Search> StartSearchAsync(
        ShopLink link,
        CertificateSecret secret,
        ShopTicket ticket,
        CancellationToken cancellationToken
    )
    {
        var search = new Search(link.Source, secret, ticket);
        if (Barcodes.IsValid(ticket.Barcode) && !Barcodes.HasReservedPrefix(ticket.Barcode))
        {
            search.Barcode = secret.HashBarcode(ticket.Barcode);
            search.Owner = await barcodes.FindOwnerAsync(link.Campaign, search.Barcode, cancellationToken);
        }

        return search;
    }

    private async Task FindByRowAsync(
        ShopLink link,
        Search[] searches,
        bool addsDeleted,
        CancellationToken cancellationToken
    )
    {
        var byTicket = searches.ToDictionary(search => search.Ticket.Id, StringComparer.Ordinal);
        var rows = await store.ListAsync(link, byTicket.Keys, cancellationToken);
        var found = await usages.ReadAsync(link.Campaign, rows.Select(row => row.Certificate), cancellationToken);
        foreach (var row in rows)
        {
            var search = byTicket[row.TicketId];
            var mayStartAgain = addsDeleted || search.Owner is not null;
            if (found.TryGetValue(row.Certificate, out var usage) && !(usage.Ticket.Deleted && mayStartAgain))
            {
                search.Row = row;
                search.First = usage;
                search.IsLinked = true;
            }
        }
    }

    /// <summary>A deleted certificate keeps its UUID, so the ticket takes its next one.</summary>
    private async Task FindByDerivedIdAsync(ShopLink link, Search[] searches, CancellationToken cancellationToken)
    {
        for (var attempt = 0; searches.Length > 0; attempt++)
        {
            foreach (var search in searches)
            {
                search.Attempt = attempt;
                search.Row = new(search.Ticket.Id, search.DeriveId(attempt), IsAdopted: false);
            }

            var found = await usages.ReadAsync(
                link.Campaign,
                searches.Select(search => search.Row.Certificate),
                cancellationToken
            );
            foreach (var search in searches)
            {
                search.First = found.GetValueOrDefault(search.Row.Certificate);
            }

            searches = Array.FindAll(searches, search => search.First is { Ticket.Deleted: true });
        }
    }

    private async Task FindByBarcodeAsync(ShopLink link, Search[] searches, CancellationToken cancellationToken)
    {
        var free = searches.Select(search => search.Owner).OfType<Guid>().ToHashSet();
        if (free.Count == 0)
        {
            return;
        }

        free.ExceptWith(await store.ListLinkedAsync(link.Source, free, cancellationToken));
        var found = await usages.ReadAsync(link.Campaign, free, cancellationToken);
        foreach (var search in searches)
        {
            if (search.Owner is { } owner && found.Remove(owner, out var usage))
            {
                search.Row = new(search.Ticket.Id, owner, IsAdopted: true);
                search.First = usage;
            }
        }
    }

    private async Task<TicketUsage?> FindCurrentAsync(
        string campaign,
        TicketUsage? first,
        CancellationToken cancellationToken
    )
    {
        if (
            first?.Ticket is not { Revoked: true, Deleted: false } revoked
            || await tickets.FindCurrentAsync(campaign, revoked.Id, cancellationToken) is not { Current: var latest }
        )
        {
            return first;
        }

        return (await usages.ReadAsync(campaign, [latest.Id], cancellationToken))[latest.Id];
    }

    /// <summary>What has been found for one ticket so far.</summary>
    private sealed class Search(string source, CertificateSecret secret, ShopTicket ticket)
    {
        public ShopTicket Ticket => ticket;

        public BarcodeHash? Barcode { get; set; }

        /// <summary>The certificate that has the barcode.</summary>
        public Guid? Owner { get; set; }

        public ShopTicketRow Row { get; set; } = null!;

        /// <summary>The certificate that the row names, if it exists.</summary>
        public TicketUsage? First { get; set; }

        public bool IsLinked { get; set; }

        public int Attempt { get; set; }

        public Guid DeriveId(int attempt) => secret.GetAttendeeId($"shop:{attempt}:{source} {ticket.Id}");

        /// <summary>Returns a certificate's UUID, and those that its next resales would create.</summary>
        public IEnumerable<string> ListHolderIds(Guid id)
        {
            for (var resales = 0; resales <= CheckedResales; resales++)
            {
                yield return $"{id}";
                id = secret.GetReplacementId(id);
            }
        }
    }
}
