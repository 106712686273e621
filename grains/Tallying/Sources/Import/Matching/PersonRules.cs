namespace Actors.Tallying.Sources;

/// <summary>
/// Matches attendees whom the name and address do not identify: namesakes, and those whose name or address
/// has changed.
/// </summary>
internal static class PersonRules
{
    /// <summary>Matches equal names by their personal number, whatever their order and ticket type.</summary>
    public static IEnumerable<PlannedRow> SameNameAndPersonalNumber(PlanDraft draft)
    {
        var numbers = draft.PersonalNumbers;
        var numbered = ListNamedRows(draft)
            .Where(row => numbers.Read(row).Length > 0)
            .ToLookup(row => (row.Key.Name, Number: numbers.Read(row)));
        if (numbered.Count == 0)
        {
            yield break;
        }

        var stored = ListNamedTickets(draft)
            .ToLookup(ticket => (draft.Tickets.GetKey(ticket).Name, numbers.Read(ticket)));
        foreach (var same in numbered)
        {
            if (same.ToList() is not [var row] || stored[same.Key].ToList() is not [var ticket])
            {
                continue;
            }

            var wasAddedAgain = ticket.Revoked && stored[(same.Key.Name, "")].Any(other => !other.Revoked);
            var match = row.Match(ticket, MatchEvidence.PersonalNumber);
            if (!wasAddedAgain && !Likeness.IsOtherPurchase(match) && !Likeness.HasOtherEmail(match))
            {
                yield return match;
            }
        }
    }

    /// <summary>Asks whether rows that look new are attendees who seem to have left the file.</summary>
    public static IEnumerable<PlannedRow> AskIfNameOrAddressChanged(PlanDraft draft)
    {
        var tickets = ListNamedTickets(draft).ToList();
        if (tickets.Count == 0)
        {
            return [];
        }

        var rows = ListNamedRows(draft).Where(row => !HasOwnTicket(draft, row)).ToList();
        var numbers = draft.PersonalNumbers;
        var byNumber = Pair(rows, numbers.Read, tickets, numbers.Read)
            .FindAll(row => Likeness.SharesEmail(row) || Likeness.SharesPartOfName(row));
        var otherRows = rows.ExceptBy(byNumber.Select(row => row.Position), row => row.Position);
        var otherTickets = tickets
            .Where(ticket => !ticket.Revoked)
            .ExceptBy(byNumber.Select(row => row.CertificateId), ticket => ticket.Id);

        // If a name is on both sides, its address has changed, which is left to the rules for corrections.
        var onBothSides = otherRows
            .Select(row => row.Key.Name)
            .Intersect(otherTickets.Select(GetName), StringComparer.Ordinal)
            .ToHashSet(StringComparer.Ordinal);
        var byEmail = Pair(otherRows, row => row.Key.Email, otherTickets, ticket => draft.Tickets.GetKey(ticket).Email)
            .FindAll(row => !Likeness.HasOtherNumber(row, numbers))
            .FindAll(row =>
                row.Key.Name == GetName(row.Ticket!) || !onBothSides.Overlaps([row.Key.Name, GetName(row.Ticket!)])
            );
        List<PlannedRow> likely = [.. byNumber, .. byEmail.Where(Likeness.IsCorrection)];
        var strangers = SamePersonQuestion.FindOthers(
            draft,
            "changed-attendees",
            Translatable("Attendees whose name or email address seems to have changed"),
            likely,
            SamePersonQuestion.SamePerson
        );

        // Nothing tells a nickname from a relative who shares the address.
        var listedNames = ListMatchedNames(draft, draft.Rows.Concat(likely));
        var respelt = new SimilarNames(rows.Select(row => row.Result.Name));
        var possible = byEmail
            .FindAll(row => !Likeness.IsCorrection(row) && MayBeRenamed(row, listedNames))
            .FindAll(row => respelt.ListLike(row.Ticket!.NameOrEmpty).All(name => name == row.Result.Name));
        var relatives = SamePersonQuestion.FindOthers(
            draft,
            "shared-addresses",
            Translatable("Rows with an attendee’s email address but another name"),
            possible,
            suggestion: null
        );

        // A rejected match is recorded first too, because that reserves its ticket.
        return [.. likely, .. possible, .. strangers.Concat(relatives).Select(row => row.Unmatch())];

        string GetName(CertificateInfo ticket) => draft.Tickets.GetKey(ticket).Name;
    }

    /// <summary>Returns the names on the tickets that rows have taken.</summary>
    public static HashSet<string> ListMatchedNames(PlanDraft draft, IEnumerable<PlannedRow> rows) =>
        rows.Select(row => row.Ticket)
            .OfType<CertificateInfo>()
            .Select(ticket => draft.Tickets.GetKey(ticket).Name)
            .Where(name => name.Length > 0)
            .ToHashSet(StringComparer.Ordinal);

    /// <summary>The spare ticket of a relative who is still listed, or has cancelled, is not the row's.</summary>
    public static bool MayBeRenamed(PlannedRow row, HashSet<string> listedNames) =>
        Likeness.SharesPartOfName(row)
        && row.Ticket is { BlockedBy: not BlockOrigin.Import } ticket
        && !listedNames.Contains(NameKey.From(ticket.NameOrEmpty));

    /// <summary>A row keeps the ticket that was created under its name, and a withdrawn one stays withdrawn.</summary>
    public static bool HasOwnTicket(PlanDraft draft, PlannedRow row) =>
        draft.Ids.FindCreatedFor(row) is { } own
        && (
            own.Revoked
            || own.Erased
            || (draft.Tickets.GetKey(own) == row.Key && (row.Barcode is null || !TicketIndex.HasBarcode(own)))
        );

    /// <summary>Returns the unmatched rows that no ticket number will match.</summary>
    public static IEnumerable<PlannedRow> ListRows(PlanDraft draft)
    {
        var numbers = ListTicketNumbers(draft.Tickets.Candidates.Select(draft.Tickets.GetKey));
        return draft.UnmatchedRows.Where(row => !numbers.Contains(row.Key.TicketNumber));
    }

    /// <summary>Returns the unmatched tickets whose number and barcode are not in the file.</summary>
    public static IEnumerable<CertificateInfo> ListTickets(PlanDraft draft)
    {
        var numbers = ListTicketNumbers(draft.Rows.Select(row => row.Key));
        return draft.FreeTickets.Where(ticket =>
            !numbers.Contains(draft.Tickets.GetKey(ticket).TicketNumber) && !draft.BarcodeOwners.IsListed(ticket)
        );
    }

    private static IEnumerable<PlannedRow> ListNamedRows(PlanDraft draft) =>
        ListRows(draft).Where(row => row.Key.Name.Length > 0);

    private static IEnumerable<CertificateInfo> ListNamedTickets(PlanDraft draft) =>
        ListTickets(draft).Where(ticket => draft.Tickets.GetKey(ticket).Name.Length > 0);

    private static HashSet<string> ListTicketNumbers(IEnumerable<PersonKey> keys) =>
        keys.Select(key => key.TicketNumber).Where(number => number.Length > 0).ToHashSet(StringComparer.Ordinal);

    /// <summary>Pairs by a key that one person has on each side. That person can have several tickets.</summary>
    private static List<PlannedRow> Pair(
        IEnumerable<PlannedRow> rows,
        Func<PlannedRow, string> getRowKey,
        IEnumerable<CertificateInfo> tickets,
        Func<CertificateInfo, string> getTicketKey
    )
    {
        var stored = tickets
            .OrderBy(ticket => ticket.Revoked)
            .ThenBy(ticket => ticket.Type, StringComparer.Ordinal)
            .ToLookup(getTicketKey, StringComparer.Ordinal);
        return
        [
            .. rows.OrderBy(row => !row.IsValid)
                .ThenBy(row => row.Type?.Id, StringComparer.Ordinal)
                .GroupBy(getRowKey, StringComparer.Ordinal)
                .Where(same => same.Key.Length > 0 && same.DistinctBy(row => row.Key).Count() == 1)
                .Where(same => stored[same.Key].DistinctBy(PersonKey.From).Count() == 1)
                .SelectMany(same =>
                    same.Zip(stored[same.Key], (row, ticket) => row.Match(ticket, MatchEvidence.Answer))
                )
                .Where(row => !Likeness.IsOtherPurchase(row)),
        ];
    }
}
