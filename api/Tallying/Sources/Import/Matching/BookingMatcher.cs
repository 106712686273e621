namespace Actors.Api.Tallying.Sources;

/// <summary>
/// The steps of <see cref="AttendeeMatcher"/> for bookings. Equal tickets of one booking are interchangeable, so they
/// are paired in order, where equal tickets of strangers would be ambiguous.
/// </summary>
/// <param name="rows">One row per ticket, valid tickets first.</param>
/// <param name="tickets">The unmatched tickets that have not been replaced, unrevoked ones first.</param>
internal sealed class BookingMatcher(
    List<PersonRow> rows,
    List<Holder> tickets,
    ImportBaselines baselines,
    Action<PersonRow, Holder> assign
)
{
    private readonly HashSet<Guid> _taken = [];

    public static bool HasReference(Booking? booking) => booking is { Reference: not "" };

    /// <summary>Returns the identities that the rows would have if they had no unique keys.</summary>
    private Dictionary<PersonRow, string> Number(IEnumerable<PersonRow> booked, Func<PersonRow, string> identify) =>
        booked
            .GroupBy(identify, StringComparer.Ordinal)
            .SelectMany(
                same => Occurrences.Number(same, baselines),
                (same, pair) => (pair.Row, PersonRow.AddOccurrence(same.Key, pair.Number))
            )
            .ToDictionary();

    public void Match()
    {
        var booked = rows.FindAll(row => row.Booking is not null);
        var withoutKey = booked.FindAll(row => !row.HasUniqueKey);
        var bookedTickets = tickets.FindAll(ticket => ticket.Booking is not null);
        MatchWithinBookings(withoutKey, bookedTickets);
        MatchEarlierImport(withoutKey, tickets.FindAll(ticket => !HasReference(ticket.Booking)));

        // The file has gained ticket numbers or barcodes.
        MatchWithinBookings(
            booked.FindAll(row => row.HasUniqueKey),
            bookedTickets.FindAll(ticket => ticket is { Reference: "", Barcodes: null })
        );

        // The file has gained booking references.
        Pair(
            booked.Where(row => HasReference(row.Booking) && GetBuyerKey(row.Booking!) is not null),
            row => (GetBuyerKey(row.Booking!), row.Key.Name),
            bookedTickets.Where(ticket => ticket is { Reference: "", Barcodes: null, Booking.Reference: "" }),
            ticket => (GetBuyerKey(ticket.Booking!), NameKey.From(ticket.NameOrEmpty))
        );

        // The file has lost its booking references.
        Pair(
            rows.Where(row => !row.HasUniqueKey && !HasReference(row.Booking)),
            row => row.Key,
            bookedTickets.Where(ticket => ticket is { Reference: "", Barcodes: null }),
            PersonKey.From
        );
    }

    private static string? GetBuyerKey(Booking booking) =>
        BookingRules.GetBuyerKey(booking.BuyerName, booking.BuyerEmail);

    private void MatchWithinBookings(List<PersonRow> booked, List<Holder> candidates)
    {
        if (candidates.Count == 0)
        {
            return;
        }

        MatchBaselines(booked, row => row.IdentityWithoutNumber, candidates);
        Pair(
            booked,
            row => (row.Booking!.Id, row.Key.Name, row.Type?.Id),
            candidates,
            ticket => (ticket.Booking!.Id, NameKey.From(ticket.NameOrEmpty), ticket.Type)
        );

        // A new name takes a nameless ticket, preferably one that was sent to its address, or one of its type.
        var valid = booked.FindAll(row => row.IsValidInShop);
        var nameless = candidates
            .Where(ticket => ticket.NameOrEmpty.Length == 0)
            .OrderBy(ticket => ticket.Email.Length > 0)
            .ToList();
        Pair(
            booked.Where(row => row.Key.Name.Length > 0),
            row => (row.Booking!.Id, row.Key.Name),
            candidates,
            ticket => (ticket.Booking!.Id, NameKey.From(ticket.NameOrEmpty))
        );
        MatchByOwnAddress(valid, nameless);
        Pair(valid, row => (row.Booking!.Id, row.Type?.Id), nameless, ticket => (ticket.Booking!.Id, ticket.Type));
        Pair(valid, row => row.Booking!.Id, nameless, ticket => ticket.Booking!.Id);

        // A file from before the ticket was named must not add another.
        Pair(
            valid.Where(row => row.Key.Name.Length == 0),
            row => row.Booking!.Id,
            candidates,
            ticket => ticket.Booking!.Id
        );
    }

    private void MatchByOwnAddress(List<PersonRow> booked, List<Holder> candidates)
    {
        var addressed = candidates.FindAll(ticket => ticket.Email.Length > 0);
        Pair(
            booked,
            row => (row.Booking!.Id, row.Key.Email, row.Type?.Id),
            addressed,
            ticket => (ticket.Booking!.Id, PersonKey.From(ticket).Email, ticket.Type)
        );
        Pair(
            booked,
            row => (row.Booking!.Id, row.Key.Email),
            addressed,
            ticket => (ticket.Booking!.Id, PersonKey.From(ticket).Email)
        );
    }

    /// <summary>Finds the tickets of an import that did not read all booking columns.</summary>
    private void MatchEarlierImport(List<PersonRow> booked, List<Holder> candidates)
    {
        if (candidates.Count == 0)
        {
            return;
        }

        // That import may have taken the buyer's name for the attendee's, or have missed the buyer's address.
        Func<PersonRow, PersonKey>[] readings =
        [
            row => row.Key,
            WithBuyerName,
            row => row.Owner.Email.Length == 0 ? WithBuyerName(row) with { Email = "" } : row.Key,
        ];
        foreach (var read in readings)
        {
            MatchBaselines(booked, row => read(row).Identity, candidates);
        }

        var withAddress = booked.FindAll(row => row.Key.Email.Length > 0);
        Pair(withAddress, row => row.Key, candidates, PersonKey.From);
        Pair(withAddress, WithBuyerName, candidates, PersonKey.From);

        static PersonKey WithBuyerName(PersonRow row) =>
            row.Key.Name.Length > 0 ? row.Key : row.Key with { Name = NameKey.From(row.Booking!.BuyerName) };
    }

    private void MatchBaselines(List<PersonRow> booked, Func<PersonRow, string> identify, List<Holder> candidates)
    {
        var identities = Number(booked, identify);
        PairInOrder(
            booked,
            row => baselines.HashIdentity(identities[row]),
            candidates,
            ticket => baselines.FindIdentity(ticket.Id) ?? ""
        );
    }

    /// <summary>Pairs rows and tickets that have the same key, beginning with valid ones of the same type.</summary>
    private void Pair<TKey>(
        IEnumerable<PersonRow> wanted,
        Func<PersonRow, TKey> getRowKey,
        IEnumerable<Holder> candidates,
        Func<Holder, TKey> getTicketKey
    )
        where TKey : notnull
    {
        var all = wanted.ToList();
        var offered = candidates.ToList();
        PairInOrder(
            all.Where(row => row is { IsValidInShop: true, Type: not null }),
            row => (getRowKey(row), row.Type?.Id),
            offered.Where(ticket => !ticket.Revoked),
            ticket => (getTicketKey(ticket), ticket.Type)
        );
        PairInOrder(all, getRowKey, offered, getTicketKey);
    }

    private void PairInOrder<TKey>(
        IEnumerable<PersonRow> wanted,
        Func<PersonRow, TKey> getRowKey,
        IEnumerable<Holder> candidates,
        Func<Holder, TKey> getTicketKey
    )
        where TKey : notnull
    {
        var unmatched = wanted.Where(AttendeeMatcher.IsUnmatched).ToList();
        if (unmatched.Count == 0)
        {
            return;
        }

        var available = candidates
            .Where(ticket => !_taken.Contains(ticket.Id))
            .GroupBy(getTicketKey)
            .ToDictionary(same => same.Key, same => new Queue<Holder>(same));
        foreach (var row in unmatched)
        {
            if (available.TryGetValue(getRowKey(row), out var queue) && queue.TryDequeue(out var match))
            {
                _taken.Add(match.Id);
                assign(row, match);
                row.IsMatchCertain = true;
            }
        }
    }
}
