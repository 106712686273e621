namespace Actors.Tallying.Sources;

/// <summary>Asks before a row gets a new ticket, if it may correct an attendee who is missing from the file.</summary>
internal static class CorrectionRules
{
    public static IEnumerable<PlannedRow> AskIfCorrected(PlanDraft draft)
    {
        if (CreatePairing(draft) is not { } pairing)
        {
            return [];
        }

        var pairs = pairing.ByNameAndAddress();
        var renumbered = pairing.ByHolder();
        var matchedCount = draft.Rows.Count(row => row.Ticket is not null);
        var listedNames = PersonRules.ListMatchedNames(draft, draft.Rows.Concat(pairs).Concat(renumbered));
        var accountedFor = pairs.Concat(renumbered.Where(Likeness.MayBeReissue)).Select(row => row.CertificateId);
        var missingCount = draft
            .FreeTickets.ExceptBy(accountedFor, ticket => ticket.Id)
            .Where(ticket => !listedNames.Contains(draft.Tickets.GetKey(ticket).Name))
            .Count(ticket => ticket is { Revoked: false, Blocked: false } && MayBeFromThisList(draft, ticket));
        var isComplete = !NamesakeRules.SuggestsOtherList(missingCount, matchedCount);
        if (isComplete && pairs.Count + renumbered.Count + matchedCount > 0)
        {
            var sample = NamesakeRules.CreateSampleOfOtherList(draft, matchedCount) with
            {
                OnlyImported = true,
                OnlyWithoutKeys = !HasKeyColumn(draft),
            };
            draft.Known.Lookups?.Samples.Add(sample);
        }

        var isSameList =
            missingCount == 0 || (matchedCount > 0 && (isComplete || matchedCount * 2 >= draft.Rows.Count()));

        // In a file of recent sales, another number under a known name is probably a second purchase.
        var repeatsList = isComplete && matchedCount > 0;
        if (repeatsList)
        {
            renumbered.AddRange(pairing.ByPartOfHolder(listedNames));
        }

        var byIsRenumbered = renumbered.ToLookup(IsRenumbered);
        var mayAllBeRenumbered =
            missingCount + matchedCount == 0 && byIsRenumbered[false].DistinctBy(row => row.Key.Name).Skip(1).Any();

        // In part of a list, nothing tells a reissue from a ticket that was added to its booking.
        var mayHaveReissue = byIsRenumbered[false].Any(Likeness.MayBeReissue);
        var newAddresses = pairs.Where(KeepsName).Select(GetAddresses).ToHashSet();
        var byIsLikely = pairs.ToLookup(IsLikely);
        List<PlannedRow> others =
        [
            .. SamePersonQuestion.FindOthers(
                draft,
                "corrections",
                Translatable("Attendees whose name or email address seems to have changed"),
                byIsLikely[true],
                SamePersonQuestion.SamePerson
            ),
            .. SamePersonQuestion.FindOthers(
                draft,
                "possible-corrections",
                Translatable("Rows that resemble an attendee who is not in this file"),
                byIsLikely[false],
                byIsLikely[false].Any(row => MayBeFromThisList(draft, row.Ticket!))
                    ? null
                    : SamePersonQuestion.OtherPerson
            ),
            .. SameTicketQuestion.FindOthers(
                draft,
                "changed-numbers",
                Translatable("Attendees whose ticket number, barcode or booking reference seems to have changed"),
                byIsRenumbered[true],
                SameTicketQuestion.SameTicket
            ),
            .. SameTicketQuestion.FindOthers(
                draft,
                "further-tickets",
                Translatable("Attendees who seem to have a ticket under another number, barcode or booking reference"),
                byIsRenumbered[false],
                mayAllBeRenumbered || mayHaveReissue ? null : SameTicketQuestion.OtherTicket
            ),
        ];

        // A rejected match is recorded first too, because that reserves its ticket.
        return [.. pairs, .. renumbered, .. others.Select(row => row.Unmatch())];

        // Nothing tells a nickname from a relative, or another list's namesake from a new address.
        bool IsLikely(PlannedRow row)
        {
            var isAddressExplained = !Likeness.HasOtherEmail(row) || newAddresses.Contains(GetAddresses(row));
            var fitsList = isSameList && isAddressExplained && MayBeFromThisList(draft, row.Ticket!);
            return Likeness.HasSameNameRespelt(row) && (fitsList || Likeness.HasSimilarEmail(row));
        }

        bool IsRenumbered(PlannedRow row) =>
            (Likeness.HasOneOtherIdentifier(row) || Likeness.MayBeReissue(row))
            && Likeness.HasLikeHolder(row)
            && MayBeFromThisList(draft, row.Ticket!)
            && (repeatsList || (isComplete && Likeness.HasSameNumberReformatted(row)) || HadThisNumber(draft, row));
    }

    private static CorrectionPairing? CreatePairing(PlanDraft draft)
    {
        if (!draft.FreeTickets.Any() || !draft.UnmatchedRows.Any())
        {
            return null;
        }

        // A row that is refused or left out still stands for its attendee's ticket.
        var mentioned = draft
            .AllRows.Where(row => row.Ticket is null && row.SessionId == draft.SessionId)
            .Where(row => row.Result.Problem is not null || !row.Incoming.TakesPart)
            .Select(row => row.Key)
            .ToHashSet();
        var tickets = PersonRules
            .ListTickets(draft)
            .Where(ticket => !mentioned.Contains(draft.Tickets.GetKey(ticket)))
            .OrderBy(ticket => (ticket.Revoked, ticket.Blocked));
        var rows = PersonRules
            .ListRows(draft)
            .Where(row => !PersonRules.HasOwnTicket(draft, row))
            .OrderBy(row => !row.IsValid)
            .ThenBy(row => row.Key.TicketNumber, StringComparer.Ordinal)
            .ThenBy(row => row.Incoming.BarcodeCell, StringComparer.Ordinal);
        return new(draft, [.. rows], [.. tickets]);
    }

    /// <summary>A sign-up, or a number that the file has no column for, shows another source.</summary>
    private static bool MayBeFromThisList(PlanDraft draft, CertificateInfo ticket)
    {
        var hasKey = ticket.Reference.Length > 0 || TicketIndex.HasBarcode(ticket);
        return (HasKeyColumn(draft) || !hasKey) && draft.Baselines.FindIdentity(ticket.Id) is not null;
    }

    private static bool HasKeyColumn(PlanDraft draft) =>
        draft.Table.Columns[AttendeeFields.TicketNumber] > 0 || draft.Table.Columns[AttendeeFields.Barcode] > 0;

    private static bool HadThisNumber(PlanDraft draft, PlannedRow row) =>
        row is { Barcode: null, Key.TicketNumber: not "" } && draft.Ids.FindCreatedFor(row)?.Id == row.CertificateId;

    private static bool KeepsName(PlannedRow row) =>
        NameKey.AreSame(CorrectionPairing.GetName(row), CorrectionPairing.GetName(row.Ticket!));

    private static (string Old, string New) GetAddresses(PlannedRow row) =>
        (Likeness.GetTicketEmail(row), row.Key.Email);
}
