namespace Actors.Tallying.Sources;

/// <summary>Matches rows to the tickets that earlier imports gave them.</summary>
internal static class EarlierImportRules
{
    /// <summary>Rows that differ only in their ticket type keep their identities if the file is reordered.</summary>
    public static IEnumerable<PlannedRow> NumberEqualRowsAsBefore(PlanDraft draft)
    {
        var renumbered = Occurrences
            .Group(draft.Rows)
            .SelectMany(same => Occurrences.Number(same, draft.Baselines))
            .Where(pair => pair.Number != pair.Row.Occurrence)
            .Select(pair => pair.Row with { Occurrence = pair.Number })
            .ToList();
        draft.Baselines.ReleaseIndex();
        return renumbered;
    }

    /// <summary>
    /// Gives a row the ticket that it had in the last import, even if staff have since changed the name or the email
    /// address. This also keeps apart the tickets of rows that have the same name.
    /// </summary>
    public static IEnumerable<PlannedRow> SameRowAsLastTime(PlanDraft draft) =>
        MatchByBaseline(
            draft,
            draft.UnmatchedRows.Where(row => row.Barcode is null),
            draft.Tickets.All.Where(ticket => ticket is { Revoked: false, Erased: false }),
            draft.Baselines.HashIdentity,
            MatchEvidence.LastImport
        );

    /// <summary>A cancelled row keeps the ticket that it withdrew, and does not go on to a namesake's.</summary>
    public static IEnumerable<PlannedRow> SameCancellationAsLastTime(PlanDraft draft) =>
        MatchByBaseline(
            draft,
            draft.UnmatchedRows.Where(row => !row.IsValid),
            draft.FreeTickets.Where(ticket => draft.Baselines.WasWithdrawn(ticket.Id)),
            draft.Baselines.HashIdentity,
            MatchEvidence.LastImport
        );

    /// <summary>A former holder's barcode is not stored on the ticket, and must not become a new ticket.</summary>
    public static IEnumerable<PlannedRow> SameWithheldBarcodeAsLastTime(PlanDraft draft) =>
        MatchByBaseline(
            draft,
            draft.UnmatchedRows.Where(row => row.Barcode is not null),
            draft.FreeTickets.Where(ticket => !TicketIndex.HasBarcode(ticket)),
            draft.Baselines.HashIdentity,
            MatchEvidence.LastImport
        );

    /// <summary>
    /// Gives a row the ticket that an interrupted import created for it but has no baseline for. Rows with the same
    /// name would otherwise take each other's tickets, and one of them would get a second ticket.
    /// </summary>
    public static IEnumerable<PlannedRow> CreatedByInterruptedImport(PlanDraft draft)
    {
        foreach (var row in draft.UnmatchedRows.Where(row => !row.HasUniqueKey))
        {
            if (
                draft.Ids.FindCreatedFor(row) is { Revoked: false, Erased: false } ticket
                && draft.Baselines.FindIdentity(ticket.Id) is null
                && draft.Tickets.GetKey(ticket) == row.Key
                && draft.IsFree(ticket.Id)
            )
            {
                yield return row.Match(ticket, MatchEvidence.DerivedUuid);
            }
        }
    }

    /// <summary>
    /// Finds the tickets that staff have renamed, if the file has gained ticket numbers or barcodes since the last
    /// import. Their attendees would otherwise get a second ticket, even if the first is blocked or revoked.
    /// </summary>
    public static IEnumerable<PlannedRow> SameNameAsLastTime(PlanDraft draft) =>
        MatchByBaseline(
            draft,
            draft.UnmatchedRows.Where(row => row.HasUniqueKey),
            draft.Tickets.Current.Where(ticket => ticket.Reference.Length == 0 && !TicketIndex.HasBarcode(ticket)),
            draft.Baselines.HashNameAndEmail,
            MatchEvidence.Name
        );

    private static IEnumerable<PlannedRow> MatchByBaseline(
        PlanDraft draft,
        IEnumerable<PlannedRow> rows,
        IEnumerable<CertificateInfo> tickets,
        Func<PlannedRow, string> hashIdentity,
        MatchEvidence evidence
    )
    {
        ILookup<string?, CertificateInfo>? byIdentity = null;
        foreach (var row in rows)
        {
            byIdentity ??= tickets.ToLookup(ticket => draft.Baselines.FindIdentity(ticket.Id));
            if (byIdentity[hashIdentity(row)].ToList() is [var only] && draft.IsFree(only.Id))
            {
                yield return row.Match(only, evidence);
            }
        }
    }
}
