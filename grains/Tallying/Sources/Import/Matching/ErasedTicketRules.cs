namespace Actors.Tallying.Sources;

/// <summary>
/// Matches rows to erased tickets, so that they are refused instead of restoring the attendee. Only the UUID and the
/// hashed identity of such a ticket remain.
/// </summary>
internal static class ErasedTicketRules
{
    public static IEnumerable<PlannedRow> CreatedForSameName(PlanDraft draft)
    {
        var groups = ListRows(draft)
            .Where(row => !row.HasUniqueKey && (row.Key.Name.Length > 0 || row.HasBookingReference))
            .GroupBy(row => row.Incoming.AddSession(row.Key.Identity), StringComparer.Ordinal);
        foreach (var group in groups)
        {
            var erased = draft
                .Ids.ListOccurrences(group.Key)
                .Where(ticket => ticket.Erased && !draft.Tickets.HasLapsed(ticket) && draft.IsFree(ticket.Id))
                .ToList();
            foreach (var (row, ticket) in group.Zip(erased))
            {
                yield return row.Match(ticket, MatchEvidence.DerivedUuid);
            }

            // An erased ticket no longer tells its booking, so any of the further rows could be the erased one.
            foreach (var row in group.Skip(erased.Count).Where(row => erased.Count > 0 && row.IsNamedInBooking))
            {
                yield return row.Refuse(AttendeeRowProblems.TicketErased);
            }
        }
    }

    /// <summary>Refuses all rows of an attendee who was imported and erased before the file named sessions.</summary>
    public static IEnumerable<PlannedRow> CreatedWithoutSession(PlanDraft draft) =>
        ListRows(draft)
            .Where(row => row is { SessionId: not null, HasUniqueKey: false, IsValid: true })
            .Where(row =>
                draft
                    .Ids.ListOccurrences(row.Key.Identity)
                    .Any(ticket => ticket.Erased && !draft.Tickets.HasLapsed(ticket))
            )
            .Select(row => row.Refuse(AttendeeRowProblems.TicketErased));

    /// <summary>Finds a ticket that was imported without a name, and named before it was erased.</summary>
    public static IEnumerable<PlannedRow> CreatedNamelessInSameBooking(PlanDraft draft)
    {
        var ownIds = ListRows(draft)
            .Where(row => row is { HasUniqueKey: false, Booking: not null })
            .ToDictionary(row => row.Position, row => draft.Ids.List(row).First());
        var reserved = ownIds.Values.ToHashSet();
        return MatchSentTo(row => row.Key.Email).Concat(MatchSentTo(row => row.Booking!.BuyerEmail));

        IEnumerable<PlannedRow> MatchSentTo(Func<PlannedRow, string> getEmail) =>
            ListRows(draft)
                .Where(IsNewName)
                .GroupBy(row => row.Incoming.GetNamelessIdentity(getEmail(row)), StringComparer.Ordinal)
                .SelectMany(same =>
                    same.Zip(ListErased(same.Key), (row, ticket) => row.Match(ticket, MatchEvidence.DerivedUuid))
                );

        bool IsNewName(PlannedRow row) =>
            row.Key.Name.Length > 0 && ownIds.TryGetValue(row.Position, out var id) && draft.Tickets.Find(id) is null;

        IEnumerable<CertificateInfo> ListErased(string identity) =>
            draft
                .Ids.ListOccurrences(identity)
                .Where(ticket => ticket.Erased && draft.Tickets.GetLatest(ticket) is { Erased: true, Revoked: true })
                .Where(ticket => !reserved.Contains(ticket.Id) && draft.IsFree(ticket.Id));
    }

    /// <summary>Finds a ticket whose name or address an import changed before it was erased.</summary>
    public static IEnumerable<PlannedRow> SameRowAsLastTime(PlanDraft draft)
    {
        var erased = draft
            .Tickets.All.Where(ticket => ticket.Erased && !draft.Tickets.HasLapsed(ticket))
            .ToLookup(ticket => draft.Baselines.FindIdentity(ticket.Id), StringComparer.Ordinal);
        foreach (var row in ListRows(draft).Where(row => row.Barcode is null))
        {
            if (erased[draft.Baselines.HashIdentity(row)].FirstOrDefault(ticket => draft.IsFree(ticket.Id)) is { } own)
            {
                yield return row.Match(own, MatchEvidence.LastImport);
            }
        }
    }

    /// <summary>These rules hash every row, which a campaign without erased tickets is spared.</summary>
    private static IEnumerable<PlannedRow> ListRows(PlanDraft draft) =>
        draft.Tickets.MayHaveErased ? draft.UnmatchedRows : [];
}
