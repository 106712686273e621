using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Matches rows by barcode and UUID.</summary>
internal static class IdentifierRules
{
    private static readonly ImportProblem s_barcodeOfOtherTicket = new(
        "barcode_taken",
        Translatable("This barcode belongs to a ticket with another ticket number. Correct the barcode or the number.")
    );

    /// <summary>A barcode leads to its ticket, even if that has been replaced since.</summary>
    public static IEnumerable<PlannedRow> SameBarcode(PlanDraft draft)
    {
        var numbersInUse = draft
            .Tickets.Candidates.Where(ticket => !ticket.Revoked)
            .Select(ticket => draft.Tickets.GetKey(ticket).TicketNumber)
            .ToHashSet();
        return draft
            .Rows.Select(row => (Row: row, Owner: draft.BarcodeOwners.Find(row)))
            .Where(pair => pair.Owner is not null)
            .OrderBy(pair => pair.Owner!.Ticket.Revoked)
            .Select(pair => MatchOwner(draft, pair.Row, pair.Owner!, numbersInUse));
    }

    /// <summary>A row of the campaign's own export states its ticket.</summary>
    public static IEnumerable<PlannedRow> SameExportedUuid(PlanDraft draft)
    {
        foreach (var row in draft.UnmatchedRows.Where(row => row.Incoming.ExportedTicket is not null))
        {
            var ticket = draft.Tickets.GetLatest(row.Incoming.ExportedTicket!);
            if (draft.IsFree(ticket.Id))
            {
                yield return row.Match(ticket, MatchEvidence.ExportedUuid);
            }
        }
    }

    /// <summary>
    /// Derives the UUID of each unmatched row from its identity. Two concurrent imports of a file then create the same
    /// certificate. A later import also finds it again, even if staff have edited its email address.
    /// </summary>
    public static IEnumerable<PlannedRow> DeriveRemainingUuids(PlanDraft draft)
    {
        var byIsNamedInBooking = draft
            .UnmatchedRows.Where(row => row.CertificateId == Guid.Empty)
            .ToLookup(row => row.IsNamedInBooking);
        foreach (var row in byIsNamedInBooking[false].Concat(byIsNamedInBooking[true]))
        {
            var id = draft.Ids.List(row).First(candidate => draft.IsFree(candidate) && MayReuse(row, candidate));
            yield return draft.Tickets.Find(id) is { } ticket
                ? row.Match(ticket, MatchEvidence.DerivedUuid)
                : row with
                {
                    CertificateId = id,
                };
        }

        // Skip a certificate that was created for this barcode but has been given another one since.
        // Skip a lapsed one too, so that a member who renews gets a new ticket.
        bool MayReuse(PlannedRow row, Guid id) =>
            draft.Tickets.Find(id) is not { } ticket
            || (
                (row.Barcode is null || !TicketIndex.HasBarcode(ticket))
                && !draft.Tickets.HasLapsed(ticket)
                && !WasMovedAway(row, ticket)
            );

        static bool WasMovedAway(PlannedRow row, CertificateInfo ticket) =>
            row is { HasUniqueKey: false, SessionId: not null } && !ticket.Revoked && ticket.SessionId != row.SessionId;
    }

    private static PlannedRow MatchOwner(
        PlanDraft draft,
        PlannedRow row,
        BarcodeOwner owner,
        HashSet<string> numbersInUse
    )
    {
        var ticket = draft.Tickets.GetLatest(owner.Ticket);
        if (draft.Tickets.HasLapsed(ticket))
        {
            // The row gets a new ticket. A lapsed ticket has no barcodes, so this one is that of a lost ticket.
            return row with { IsBarcodeLost = true };
        }

        if (draft.FindRow(ticket.Id) is { } earlier)
        {
            var text = Translatable("Same ticket as on line {line}.", earlier.Line);
            return row.IsValid ? row.Refuse(new("duplicate", text)) : row;
        }

        if (IsOtherTicket(row, draft.Tickets.GetKey(ticket), numbersInUse))
        {
            return row.Refuse(s_barcodeOfOtherTicket);
        }

        return row.Match(ticket, MatchEvidence.Barcode) with
        {
            IsBarcodeLost = ticket.Id != owner.Ticket.Id,
            HasLostLeadingZeros = owner.HasLeadingZeros,
        };
    }

    /// <summary>Returns whether a row's ticket number contradicts the certificate that has its barcode.</summary>
    private static bool IsOtherTicket(PlannedRow row, PersonKey owner, HashSet<string> numbersInUse)
    {
        var number = row.Key.TicketNumber;
        if (number.Length == 0 || number == owner.TicketNumber)
        {
            return false;
        }

        var ownerHasNumber =
            owner.TicketNumber.Length > 0 && owner.TicketNumber != PersonKey.NormalizeNumber(row.Incoming.BarcodeCell);
        return numbersInUse.Contains(number) || (ownerHasNumber && owner.Name != row.Key.Name);
    }
}
