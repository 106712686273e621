using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Matches rows by ticket number, address and name, and refuses those that fit several attendees.</summary>
internal static class NumberAndNameRules
{
    private static readonly ImportProblem s_ambiguousMatch = new(
        "ambiguous",
        Translatable(
            "Several attendees match this row. Give each one their own email address or ticket number, both in "
                + "the file and in the attendee list."
        )
    );

    public static IEnumerable<PlannedRow> SameTicketNumber(PlanDraft draft) =>
        MatchBy(
            draft,
            draft.Rows.Where(row => row.Key.TicketNumber.Length > 0),
            ListDistinctTickets(draft),
            key => key.TicketNumber,
            MatchEvidence.TicketNumber
        );

    /// <summary>Skips tickets with a booking reference: the same name under another one is a second purchase.</summary>
    public static IEnumerable<PlannedRow> SameNameAndFirstBookingReference(PlanDraft draft) =>
        MatchByName(draft, row => row.HasBookingReference, ticket => !TicketIndex.HasBookingReference(ticket));

    public static IEnumerable<PlannedRow> SameNameWithoutBookingReference(PlanDraft draft) =>
        MatchByName(draft, row => !row.HasBookingReference, _ => true);

    /// <summary>
    /// A replaced certificate and its replacement have the same number, address and name, so only one of them counts:
    /// the one that is not revoked or that a row has singled out. Different barcodes are different tickets.
    /// </summary>
    private static IEnumerable<CertificateInfo> ListDistinctTickets(PlanDraft draft) =>
        draft
            .Tickets.Candidates.OrderBy(ticket =>
                (ticket.Revoked, draft.FindRow(ticket.Id)?.Evidence is null or MatchEvidence.Booking)
            )
            .DistinctBy(ticket => (draft.Tickets.GetKey(ticket), ticket.Barcodes?.FirstOrDefault()))
            .Where(ticket => draft.IsFree(ticket.Id) && !IsTakenThroughReplacement(draft, ticket));

    /// <summary>Further rows of a former holder stand for other tickets than the one that was passed on.</summary>
    private static bool IsTakenThroughReplacement(PlanDraft draft, CertificateInfo ticket) =>
        draft.FindRow(draft.Tickets.GetLatest(ticket).Id) is { HasUniqueKey: false } row
        && row.Key == draft.Tickets.GetKey(ticket);

    /// <summary>Matches by address and name, and then by name alone unless both sides have an address.</summary>
    private static IEnumerable<PlannedRow> MatchByName(
        PlanDraft draft,
        Func<PlannedRow, bool> includesRow,
        Func<CertificateInfo, bool> includesTicket
    )
    {
        if (!ListNamedRows().Any(row => row.IsUnmatched))
        {
            return [];
        }

        var tickets = ListDistinctTickets(draft).Where(includesTicket).ToList();
        var byAddressAndName = ListNamedRows()
            .GroupBy(row => row.Key.TicketNumber.Length > 0)
            .SelectMany(rows =>
                Match(rows, ListLacking(number: rows.Key, email: false), key => $"{key.Email}\n{key.Name}")
            );
        var byNameAlone = ListNamedRows()
            .Where(row => row.IsValid)
            .GroupBy(row => (HasNumber: row.Key.TicketNumber.Length > 0, HasEmail: row.Key.Email.Length > 0))
            .SelectMany(rows => Match(rows, ListLacking(rows.Key.HasNumber, rows.Key.HasEmail), key => key.Name));
        return byAddressAndName.Concat(byNameAlone);

        IEnumerable<PlannedRow> ListNamedRows() => draft.Rows.Where(row => row.Key.Name.Length > 0 && includesRow(row));

        // If both sides have a number or an address, they differ, or an earlier step would have matched them.
        IEnumerable<CertificateInfo> ListLacking(bool number, bool email) =>
            tickets
                .Where(ticket => !number || ticket.Reference.Length == 0)
                .Where(ticket => !email || draft.Tickets.GetKey(ticket).Email.Length == 0);

        IEnumerable<PlannedRow> Match(
            IEnumerable<PlannedRow> rows,
            IEnumerable<CertificateInfo> eligible,
            Func<PersonKey, string> getKey
        ) => MatchBy(draft, rows, eligible, getKey, MatchEvidence.Name);
    }

    /// <summary>Matches by a key, as far as the barcodes of the row and the ticket allow it.</summary>
    private static IEnumerable<PlannedRow> MatchBy(
        PlanDraft draft,
        IEnumerable<PlannedRow> rows,
        IEnumerable<CertificateInfo> tickets,
        Func<PersonKey, string> getKey,
        MatchEvidence evidence
    )
    {
        var unmatched = rows.Where(row => row.IsUnmatched).ToList();
        if (unmatched.Count == 0)
        {
            return [];
        }

        var eligible = tickets.ToList();
        return Match(row => row is { Barcode: not null, IsValid: true }, MayGetNewBarcode)
            .Concat(Match(row => row.Barcode is null, _ => true))
            .Concat(Match(row => row is { Barcode: not null, IsValid: false }, MayBeCancelledByBarcode));

        // A new barcode is a second purchase, unless it comes with the number of a valid ticket.
        bool MayGetNewBarcode(CertificateInfo ticket) =>
            !draft.BarcodeOwners.IsListed(ticket)
            && !draft.Tickets.IsReplaced(ticket)
            && (!TicketIndex.HasBarcode(ticket) || (evidence is MatchEvidence.TicketNumber && !ticket.Revoked));

        // Cancelling one barcode must not revoke a certificate that has another.
        bool MayBeCancelledByBarcode(CertificateInfo ticket) =>
            !draft.BarcodeOwners.IsListed(ticket) && !TicketIndex.HasBarcode(ticket);

        IEnumerable<PlannedRow> Match(Predicate<PlannedRow> includesRow, Func<CertificateInfo, bool> includesTicket) =>
            MatchUnlessAmbiguous(
                draft,
                unmatched.FindAll(includesRow),
                eligible.Where(includesTicket),
                getKey,
                evidence
            );
    }

    private static IEnumerable<PlannedRow> MatchUnlessAmbiguous(
        PlanDraft draft,
        List<PlannedRow> rows,
        IEnumerable<CertificateInfo> tickets,
        Func<PersonKey, string> getKey,
        MatchEvidence evidence
    )
    {
        if (rows.Count == 0)
        {
            yield break;
        }

        var available = tickets
            .Where(ticket => draft.IsFree(ticket.Id))
            .GroupBy(ticket => getKey(draft.Tickets.GetKey(ticket)))
            .ToDictionary(group => group.Key, group => new Queue<CertificateInfo>(group));

        // A match is ambiguous if a row fits several unrevoked certificates, or if a certificate fits several rows with
        // different email addresses.
        var sharedByRows = draft
            .Rows.Where(row => row is { Ticket: null, IsValid: true })
            .Select(row => (Key: getKey(row.Key), row.Key.Email))
            .Where(pair => available.ContainsKey(pair.Key))
            .Distinct()
            .CountBy(pair => pair.Key)
            .Where(count => count.Value > 1)
            .Select(count => count.Key);
        var sharedByCertificates = available
            .Where(pair => pair.Value.Count(ticket => !ticket.Revoked) > 1)
            .Select(pair => pair.Key);
        var ambiguous = sharedByRows.Concat(sharedByCertificates).ToHashSet();
        foreach (var row in rows)
        {
            var key = getKey(row.Key);
            if (ambiguous.Contains(key))
            {
                yield return row.Refuse(s_ambiguousMatch);
            }
            else if (available.TryGetValue(key, out var queue) && queue.TryDequeue(out var ticket))
            {
                yield return row.Match(ticket, evidence);
            }
        }
    }
}
