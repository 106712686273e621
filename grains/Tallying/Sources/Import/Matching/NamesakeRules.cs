namespace Actors.Tallying.Sources;

/// <summary>Lets the user take back a match by name. Merging two people would leave them with one ticket.</summary>
internal static class NamesakeRules
{
    /// <summary>Fewer attendees who are missing from a file have probably just left its list.</summary>
    private const int MinSizeOfOtherList = 3;

    /// <summary>Asks if the row or the ticket has a ticket number or a barcode, and only the names agree.</summary>
    public static IEnumerable<PlannedRow> AskIfPurchaseSharesOnlyName(PlanDraft draft)
    {
        var byWasImported = draft
            .Rows.Where(row =>
                row is { IsMatchCertain: false, Ticket: { } ticket }
                && IsDoubtfulPurchase(row, draft.Tickets.GetKey(ticket))
            )
            .ToLookup(row => draft.Baselines.FindIdentity(row.CertificateId) is not null);
        var others = Ask("namesakes", byWasImported[false], SamePersonQuestion.OtherPerson);

        // A later export of the same list often has more columns, or fewer.
        others.AddRange(Ask("imported-namesakes", byWasImported[true], SamePersonQuestion.SamePerson));
        return others.Select(row => row.Unmatch());

        List<PlannedRow> Ask(string id, IEnumerable<PlannedRow> rows, string suggestion) =>
            SamePersonQuestion.FindOthers(
                draft,
                id,
                name => Translatable("Rows that share only the name with an existing attendee, such as {name}", name),
                row => Verbatim(row.Result.Name),
                rows,
                suggestion
            );
    }

    /// <summary>Asks about rows that have only a name in common with their ticket, and another number.</summary>
    public static IEnumerable<PlannedRow> AskIfPersonalNumberDiffers(PlanDraft draft)
    {
        var numbers = draft.PersonalNumbers;
        var rows = draft
            .Rows.Where(row => row is { HasUniqueKey: false, Booking: null, Ticket: not null })
            .Where(row => Likeness.HasOtherNumber(row, numbers) && !Likeness.SharesEmail(row))
            .ToList();
        var names = rows.Select(row => row.Key.Name).ToHashSet(StringComparer.Ordinal);
        var ticketCount = draft.Tickets.Candidates.Count(ticket => names.Contains(draft.Tickets.GetKey(ticket).Name));
        var suggestion = ticketCount > names.Count ? null : SamePersonQuestion.SamePerson;
        var text = Translatable("Rows with an attendee’s name but another “{column}”", numbers.Header);
        return SamePersonQuestion.FindOthers(draft, "renumbered", text, rows, suggestion).Select(row => row.Unmatch());
    }

    /// <summary>Doubts a match by name alone if the missing attendees suggest several lists.</summary>
    public static IEnumerable<PlannedRow> AskIfFromAnotherList(PlanDraft draft)
    {
        var matched = draft.Rows.Where(row => row.Ticket is not null).ToList();

        // An attendee whose name is in a row that has no ticket yet may only have another address.
        var unmatchedNames = draft.UnmatchedRows.Select(row => row.Key.Name).ToHashSet(StringComparer.Ordinal);
        unmatchedNames.Remove("");
        var missingCount = draft
            .Tickets.Candidates.Where(ticket => ticket is { Revoked: false, Erased: false })
            .ExceptBy(matched.Select(row => row.CertificateId), ticket => ticket.Id)
            .Count(ticket => !unmatchedNames.Contains(draft.Tickets.GetKey(ticket).Name));
        if (!SuggestsOtherList(missingCount, matched.Count))
        {
            if (matched.Exists(row => RestsOnName(row, draft.PersonalNumbers)))
            {
                draft.Known.Lookups?.Samples.Add(CreateSampleOfOtherList(draft, matched.Count));
            }

            return [];
        }

        var doubtful = matched
            .Where(row => RestsOnName(row, draft.PersonalNumbers))
            .Select(row => row with { MayBeNamesake = true })
            .ToList();
        var isNewList = matched.Count * 2 < draft.Rows.Count();
        var others = SamePersonQuestion.FindOthers(
            draft,
            "other-list",
            Translatable("Rows with the name of an attendee who may come from another list"),
            isNewList ? doubtful : doubtful.FindAll(CanBeToldApart),
            isNewList ? null : SamePersonQuestion.SamePerson
        );
        return doubtful.Concat(others.Select(Separate));

        // The next version of either list could not tell which of two equal tickets is its own.
        static PlannedRow Separate(PlannedRow row) =>
            CanBeToldApart(row) ? row.Unmatch() : row.Unmatch().Refuse(AttendeeRowProblems.NameTaken);
    }

    /// <summary>Returns whether so many attendees are missing that they may come from another list.</summary>
    public static bool SuggestsOtherList(int missingCount, int matchedCount) =>
        missingCount >= GetSizeOfOtherList(matchedCount);

    /// <summary>Asks for enough of the tickets that are not loaded to decide <see cref="SuggestsOtherList"/>.</summary>
    public static TicketSample CreateSampleOfOtherList(PlanDraft draft, int matchedCount) =>
        new(draft.SessionId, GetSizeOfOtherList(matchedCount));

    private static int GetSizeOfOtherList(int matchedCount) => Math.Max(MinSizeOfOtherList, matchedCount / 10);

    private static bool IsDoubtfulPurchase(PlannedRow row, PersonKey ticket)
    {
        var isPurchase = row.HasUniqueKey || ticket.TicketNumber.Length > 0 || TicketIndex.HasBarcode(row.Ticket);
        var sharesNumber = ticket.TicketNumber.Length > 0 && ticket.TicketNumber == row.Key.TicketNumber;
        return isPurchase && !sharesNumber && !Likeness.SharesEmail(row);
    }

    private static bool CanBeToldApart(PlannedRow row) =>
        !row.IsMatchCertain && row.Key.Email != Likeness.GetTicketEmail(row);

    /// <summary>Purchases and personal numbers are left out, because they raise their own questions.</summary>
    private static bool RestsOnName(PlannedRow row, PersonalNumbers numbers) =>
        row is { HasUniqueKey: false, Booking: null, Key.Name: not "" }
        && row.Ticket is { Reference: "", Barcodes: null or [] }
        && (row.Key.Email.Length == 0 || CanBeToldApart(row))
        && (numbers.Read(row).Length == 0 || numbers.Read(row.Ticket).Length == 0);
}
