namespace Actors.Tallying.Sources;

/// <summary>
/// Pairs some of the rows with some of the free tickets. Equal tickets of one booking are interchangeable, so they are
/// paired in order, where equal tickets of strangers would be ambiguous.
/// </summary>
internal sealed class BookingPairing(
    PlanDraft draft,
    IEnumerable<PlannedRow> rows,
    IEnumerable<CertificateInfo> tickets
)
{
    public static BookingPairing Of(PlanDraft draft) => new(draft, draft.Rows, draft.FreeTickets);

    public BookingPairing Rows(Func<PlannedRow, bool> includes) => new(draft, rows.Where(includes), tickets);

    public BookingPairing Tickets(Func<CertificateInfo, bool> includes) => new(draft, rows, tickets.Where(includes));

    public BookingPairing Preferring(Func<CertificateInfo, bool> isPreferred) =>
        new(draft, rows, tickets.OrderByDescending(isPreferred));

    /// <summary>Pairs rows and tickets that have the same key, beginning with valid ones of the same type.</summary>
    public IEnumerable<PlannedRow> By<TKey>(Func<PlannedRow, TKey> getRowKey, Func<CertificateInfo, TKey> getTicketKey)
        where TKey : notnull =>
        Rows(row => row is { IsValid: true, Type: not null })
            .Tickets(ticket => !ticket.Revoked)
            .InOrder(row => (getRowKey(row), row.Type?.Id), ticket => (getTicketKey(ticket), ticket.Type))
            .Concat(InOrder(getRowKey, getTicketKey));

    /// <summary>Pairs each row with the ticket that was last imported under the given identity.</summary>
    public IEnumerable<PlannedRow> ByBaseline(Func<PlannedRow, string> identify)
    {
        var identities = new Lazy<Dictionary<int, string>>(() => NumberIdentities(identify));

        // The pairing hashes nothing if no ticket is free, but one that is not loaded can have the identity.
        draft.Known.Lookups?.Identities.UnionWith([.. identities.Value.Values.Select(draft.Baselines.HashIdentity)]);
        return InOrder(
            row => draft.Baselines.HashIdentity(identities.Value[row.Position]),
            ticket => draft.Baselines.FindIdentity(ticket.Id) ?? ""
        );
    }

    /// <summary>Returns the identities that the rows would have without unique keys, by position.</summary>
    private Dictionary<int, string> NumberIdentities(Func<PlannedRow, string> identify) =>
        rows.GroupBy(identify, StringComparer.Ordinal)
            .SelectMany(
                same => Occurrences.Number(same, draft.Baselines),
                (same, pair) => (pair.Row.Position, PlannedRow.AddOccurrence(same.Key, pair.Number))
            )
            .ToDictionary();

    private IEnumerable<PlannedRow> InOrder<TKey>(
        Func<PlannedRow, TKey> getRowKey,
        Func<CertificateInfo, TKey> getTicketKey
    )
        where TKey : notnull
    {
        if (!draft.FreeTickets.Any() || !rows.Any(row => row.IsUnmatched))
        {
            yield break;
        }

        var available = tickets
            .GroupBy(getTicketKey)
            .ToDictionary(same => same.Key, same => new Queue<CertificateInfo>(same));
        if (available.Count == 0)
        {
            yield break;
        }

        foreach (var row in rows.Where(row => row.IsUnmatched))
        {
            if (available.TryGetValue(getRowKey(row), out var queue) && queue.TryDequeue(out var ticket))
            {
                yield return row.Match(ticket, MatchEvidence.Booking);
            }
        }
    }
}
