namespace Actors.Tallying.Sources;

/// <summary>Lets the user take back a match within a booking, because the row may add a ticket to it.</summary>
/// <remarks>
/// Without ticket numbers, only the number of a booking's rows says how many tickets it has. That holds for a new
/// version of the list, but not for a file of additions.
/// </remarks>
internal static class PartialBookingRules
{
    public static IEnumerable<PlannedRow> AskIfRowAddsTicket(PlanDraft draft)
    {
        if (!draft.Rows.Any(IsMatchedWithinBooking))
        {
            return [];
        }

        var unlisted = draft.FreeTickets.Where(ticket => ticket is { Revoked: false, Blocked: false }).ToList();
        if (unlisted.Count == 0 && draft.Known.Lookups is null)
        {
            return [];
        }

        var doubtful = ListDoubtfulRows(draft, unlisted);
        if (doubtful.Count == 0)
        {
            return [];
        }

        // An addition's UUID is derived from the file, so that repeating the import adds nothing.
        var file = draft.Baselines.HashFile(draft.AllRows);
        var byWasAdded = doubtful.ToLookup(row => FindAdded(row) is not null);
        var repeated = byWasAdded[true]
            .Select(row => row.Match(FindAdded(row)!, MatchEvidence.DerivedUuid))
            .Where(row => draft.IsFree(row.CertificateId));
        var additions = FindAdditions(draft, [.. byWasAdded[false]], unlisted)
            .Select(row => row.Unmatch() with { CertificateId = draft.Ids.GetForAddition(file, row) });
        return NumberAfterOtherTickets(draft, [.. repeated, .. additions]);

        CertificateInfo? FindAdded(PlannedRow row) =>
            draft.Tickets.Find(draft.Ids.GetForAddition(file, row)) is { } added
                ? draft.Tickets.GetLatest(added)
                : null;
    }

    private static List<PlannedRow> FindAdditions(
        PlanDraft draft,
        List<PlannedRow> doubtful,
        List<CertificateInfo> unlisted
    )
    {
        if (doubtful.Count == 0 || RepeatsList(draft, doubtful, unlisted))
        {
            return [];
        }

        return SameTicketQuestion.FindOthers(
            draft,
            "partial-bookings",
            Translatable("Rows that may add a ticket to their booking, or describe one that it already has"),
            doubtful,
            suggestion: null
        );
    }

    private static bool IsMatchedWithinBooking(PlannedRow row) =>
        row is { HasUniqueKey: false, IsValid: true, Booking: { } booking, Ticket: { Revoked: false, Erased: false } }
        && row.Evidence is MatchEvidence.LastImport or MatchEvidence.Booking or MatchEvidence.DerivedUuid
        && booking.Id == row.Ticket.Booking?.Id;

    /// <summary>Returns the rows that nothing ties to their ticket but its booking.</summary>
    private static List<PlannedRow> ListDoubtfulRows(PlanDraft draft, List<CertificateInfo> unlisted)
    {
        var unlistedNames = unlisted
            .Where(ticket => ticket.Booking is not null)
            .Select(ticket => (Booking: ticket.Booking!.Id, draft.Tickets.GetKey(ticket).Name))
            .ToHashSet();
        var partialBookings = unlistedNames.Select(pair => pair.Booking).ToHashSet();
        return [.. draft.Rows.Where(IsMatchedWithinBooking).Where(IsDoubtful)];

        bool IsDoubtful(PlannedRow row)
        {
            // A quantity states how many tickets of its type there are.
            var hasOtherType = row.Type is not null && row.Type.Id != row.Ticket!.Type;
            if (row.Incoming.Quantity is not null && (!hasOtherType || IsAsLastTime(row)))
            {
                return false;
            }

            var hasNames = row.Key.Name.Length > 0 && draft.Tickets.GetKey(row.Ticket!).Name.Length > 0;
            return hasNames
                ? unlistedNames.Contains((row.Booking!.Id, row.Key.Name))
                : partialBookings.Contains(row.Booking!.Id) || !IsAsLastTime(row);
        }

        bool IsAsLastTime(PlannedRow row) =>
            row.Evidence is MatchEvidence.LastImport
            || draft.Baselines.FindIdentity(row.CertificateId) == draft.Baselines.HashIdentity(row);
    }

    /// <summary>Returns whether the file leaves out no ticket of its list, or fewer than it clearly repeats.</summary>
    private static bool RepeatsList(PlanDraft draft, List<PlannedRow> doubtful, List<CertificateInfo> unlisted)
    {
        var bookings = doubtful.Select(row => row.Booking!.Id).ToHashSet();
        var repeatedCount = draft.Rows.Count(row => row.Ticket is not null) - doubtful.Count;
        var missingCount = unlisted.Count(ticket =>
            (ticket.Booking is { } booking && bookings.Contains(booking.Id)) || IsImportedWithoutKeys(ticket)
        );
        var limit = Math.Max(repeatedCount, 1);
        if (missingCount >= limit)
        {
            return false;
        }

        draft.Known.Lookups?.Samples.Add(new(draft.SessionId, limit) { OnlyImported = true, OnlyWithoutKeys = true });
        return true;

        bool IsImportedWithoutKeys(CertificateInfo ticket) =>
            ticket.Reference.Length == 0
            && !TicketIndex.HasBarcode(ticket)
            && draft.Baselines.FindIdentity(ticket.Id) is not null;
    }

    /// <summary>Gives each addition an identity of its own, so that the whole list finds its ticket later.</summary>
    private static List<PlannedRow> NumberAfterOtherTickets(PlanDraft draft, List<PlannedRow> additions)
    {
        var identities = additions.Select(row => row.IdentityWithoutNumber).ToHashSet(StringComparer.Ordinal);
        var taken = draft
            .Rows.Where(row => !row.HasUniqueKey && identities.Contains(row.IdentityWithoutNumber))
            .ExceptBy(additions.Select(row => row.Position), row => row.Position)
            .Select(row => row.Identity)
            .ToHashSet(StringComparer.Ordinal);
        var ownHashes = additions
            .Select(row => draft.Baselines.FindIdentity(row.CertificateId))
            .ToHashSet(StringComparer.Ordinal);
        return
        [
            .. additions
                .GroupBy(row => row.IdentityWithoutNumber, StringComparer.Ordinal)
                .SelectMany(same =>
                    same.Zip(ListAvailable(same.Key), (row, number) => row with { Occurrence = number })
                ),
        ];

        IEnumerable<int> ListAvailable(string identity) =>
            Enumerable.Range(0, int.MaxValue).Where(number => IsAvailable(PlannedRow.AddOccurrence(identity, number)));

        bool IsAvailable(string identity) =>
            !taken.Contains(identity)
            && (
                draft.Baselines.FindLastRow(identity) is null
                || ownHashes.Contains(draft.Baselines.HashIdentity(identity))
            );
    }
}
