using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Cancels the tickets that a lower quantity no longer covers.</summary>
internal static class SpareTicketRules
{
    /// <summary>Adds a cancelled row for each ticket that a higher quantity created earlier.</summary>
    public static IEnumerable<PlannedRow> CancelAboveQuantity(PlanDraft draft)
    {
        if (draft.Table.Columns[AttendeeFields.Quantity] == 0 || draft.Known.IsEmpty)
        {
            return [];
        }

        var firstPosition = draft.AllRows.Count;
        var matched = draft.Rows.Select(row => row.CertificateId).ToHashSet();
        var imported = draft.Known.Tickets.ToLookup(
            ticket => draft.Baselines.FindIdentity(ticket.Id),
            StringComparer.Ordinal
        );
        var byIdentity = draft
            .AllRows.Where(row => !row.HasUniqueKey)
            .ToLookup(row => row.IdentityWithoutNumber, StringComparer.Ordinal);
        return byIdentity
            .Where(same => same.All(row => row.Incoming.Quantity is 0 || row.CertificateId != Guid.Empty))
            .SelectMany(same => FindSpares(same.Key, [.. same]))
            .Select((spare, index) => spare with { Position = firstPosition + index });

        IEnumerable<PlannedRow> FindSpares(string identity, List<PlannedRow> same)
        {
            var earlier = ListUnmatched(identity, same.Count).ToList();

            // If the attendee's details were corrected too, the spare tickets were imported under the former ones.
            var next = earlier.Select(pair => pair.Occurrence + 1).Append(same.Count).Max();
            var beforeCorrection = same.Select(row => FindFormerIdentity(draft, row))
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Where(former => !byIdentity.Contains(former))
                .SelectMany(former => ListUnmatched(former, same.Count));
            earlier.AddRange(beforeCorrection.Select((pair, index) => (pair.Ticket, next + index)));

            var sources = same.DistinctBy(row => (row.Type?.Id, row.Ticket?.Type, row.Ticket?.BlockedBy)).ToList();
            foreach (var (ticket, occurrence) in earlier)
            {
                if (FindSource(sources, ticket) is { } source)
                {
                    matched.Add(ticket.Id);
                    yield return CreateSpare(source, ticket, occurrence);
                }
            }
        }

        IEnumerable<(CertificateInfo Ticket, int Occurrence)> ListUnmatched(string identity, int rowCount) =>
            Enumerable
                .Range(0, QuantityColumn.MaxPerFile)
                .Select(occurrence =>
                    imported[draft.Baselines.HashIdentity(PlannedRow.AddOccurrence(identity, occurrence))]
                )
                .TakeWhile((tickets, occurrence) => occurrence <= rowCount || tickets.Any())
                .SelectMany((tickets, occurrence) => tickets.Select(ticket => (Ticket: ticket, Occurrence: occurrence)))
                .Where(pair => pair.Ticket is { Revoked: false, Erased: false } && !matched.Contains(pair.Ticket.Id));
    }

    /// <summary>Exchanges equal tickets between rows, so that blocked ones are cancelled first, then unused.</summary>
    public static IEnumerable<PlannedRow> KeepUsedTickets(PlanDraft draft)
    {
        var groups = ListInterchangeable(draft.AllRows).GroupBy(row => (row.IdentityWithoutNumber, row.Ticket!.Type));
        foreach (var same in groups)
        {
            var tickets = same.Select(row => row.Ticket!)
                .OrderBy(ticket =>
                    (ticket.Blocked, ticket.BlockedBy is not BlockOrigin.Import, !draft.Known.Used.Contains(ticket.Id))
                )
                .ToList();
            var kept = tickets.Take(same.Count(row => row.IsValid)).Select(ticket => ticket.Id).ToHashSet();
            var misplaced = same.Where(row => row.IsValid != kept.Contains(row.CertificateId))
                .ToLookup(row => row.IsValid);
            foreach (var (row, spare) in misplaced[true].Zip(misplaced[false]))
            {
                yield return row.Match(spare.Ticket!, row.Evidence);
                yield return spare.Match(row.Ticket!, spare.Evidence);
            }
        }
    }

    /// <summary>Returns the rows of spare tickets, and the valid rows of the same identities.</summary>
    public static IEnumerable<PlannedRow> ListInterchangeable(IReadOnlyList<PlannedRow> rows)
    {
        var spares = rows.Where(row => row.Evidence is MatchEvidence.FormerQuantity).ToList();
        if (spares.Count == 0)
        {
            return [];
        }

        var identities = spares.Select(row => row.IdentityWithoutNumber).ToHashSet(StringComparer.Ordinal);
        return rows.Where(row =>
                row is { IsValid: true, HasUniqueKey: false, Ticket: { Revoked: false, Erased: false } }
            )
            .Where(row => identities.Contains(row.IdentityWithoutNumber))
            .Concat(spares);
    }

    /// <summary>
    /// Returns the row that no longer covers a ticket. The file says nothing about a type that it does not list, unless
    /// a row has had that type, or has taken a blocked ticket in its place.
    /// </summary>
    private static PlannedRow? FindSource(List<PlannedRow> rows, CertificateInfo spare) =>
        rows.Find(row => row.Type is null || row.Type.Id == spare.Type)
        ?? rows.Find(row => row.Ticket is { } own && (own.Type == spare.Type || own.BlockedBy is BlockOrigin.Import));

    /// <summary>Returns the identity that a row had before its name or address was corrected, or null.</summary>
    private static string? FindFormerIdentity(PlanDraft draft, PlannedRow row)
    {
        if (
            row
            is not { Ticket: { } ticket, Evidence: MatchEvidence.Answer or MatchEvidence.Name or MatchEvidence.Booking }
        )
        {
            return null;
        }

        var key = draft.Tickets.GetKey(ticket);
        return row.Evidence is MatchEvidence.Answer || key.Name == row.Key.Name
            ? (row.Incoming with { Key = key, Booking = ticket.Booking }).IdentityWithoutNumber
            : null;
    }

    private static PlannedRow CreateSpare(PlannedRow source, CertificateInfo ticket, int occurrence) =>
        source.Match(ticket, MatchEvidence.FormerQuantity) with
        {
            Incoming = source.Incoming with { Status = RowStatus.Cancelled },
            Occurrence = occurrence,
            Result = source.Result with { Warnings = [] },
        };
}
