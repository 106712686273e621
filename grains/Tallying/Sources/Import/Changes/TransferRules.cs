using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Finds the rows that give a ticket to another person, and asks where that is not certain.</summary>
internal static class TransferRules
{
    private const string Transfer = "transfer";
    private const string SamePerson = "same";
    private const string Skip = "skip";

    private static readonly ImportChoice[] s_choices =
    [
        new(Transfer, Translatable("Another person: transfer")),
        new(SamePerson, Translatable("The same person")),
        new(Skip, Translatable("Leave these rows out")),
    ];

    private static readonly ImportProblem s_barcodeTransferred = new(
        "barcode_transferred",
        Translatable(
            "The file still lists the shop’s barcode, so it stays valid, and the former holder could use it. Reissue "
                + "it in your shop, and import again."
        )
    );

    private static readonly ImportProblem s_barcodeWithdrawn = new(
        "barcode_withdrawn",
        Translatable("The shop’s barcode stops working too.")
    );

    private static readonly ImportProblem s_otherHolder = new(
        "other_holder",
        Translatable("The name on the ticket differs from this row. The ticket stays as it is.")
    );

    /// <summary>Decides the rows in which the file names a new person.</summary>
    public static IEnumerable<PlannedRow> AskAboutNewHolders(PlanDraft draft)
    {
        var byOrigin = FindChanges(draft)
            .Where(row => IsAnotherPerson(row) && !MayNameFormerHolder(draft, row))
            .ToLookup(row => FindOrigin(draft, row));
        var certain = Ask(
            draft,
            "transfers",
            Translatable("Tickets with another name and another email address"),
            byOrigin[ChangeOrigin.Source].Where(row => Classify(row) is HolderChange.Transfer),
            Transfer,
            isCertain: true
        );
        var likely = Ask(
            draft,
            "likely-transfers",
            Translatable("Tickets that seem to go to another person"),
            byOrigin[ChangeOrigin.Source].Where(row => Classify(row) is HolderChange.LikelyTransfer),
            Transfer
        );
        var conflicts = Ask(
            draft,
            "holder-conflicts",
            Translatable("Tickets that name another person here than in the file, and may have been changed by hand"),
            byOrigin[ChangeOrigin.Both].Concat(byOrigin[ChangeOrigin.Unknown]),
            Skip
        );
        return [.. certain, .. likely, .. conflicts];
    }

    /// <summary>Decides the other rows that differ from their holder. A name that is kept needs no question.</summary>
    public static IEnumerable<PlannedRow> AskAboutRemainingNames(PlanDraft draft)
    {
        var changes = FindChanges(draft)
            .ToLookup(row =>
                (IsOtherPerson: IsAnotherPerson(row), IsKept: row.KeptValues.Contains(GetDecisiveKey(row)))
            );

        // The row describes another person, whose address and barcode must not lead to the current holder's ticket.
        var kept = changes[(IsOtherPerson: true, IsKept: true)]
            .Select(row =>
                row.Keep(ListPersonalKeys(row)) with
                {
                    IsBarcodeLost = row.IsBarcodeLost || (row.SetsBarcode && MayNameFormerHolder(draft, row)),
                }
            );
        var corrections = Ask(
            draft,
            "likely-corrections",
            Translatable("Tickets with a similar name"),
            changes[(IsOtherPerson: false, IsKept: false)],
            SamePerson
        );
        var returned = Ask(
            draft,
            "former-holders",
            Translatable("Tickets that may go back to a former holder, because the file is out of date"),
            changes[(IsOtherPerson: true, IsKept: false)],
            Skip
        );
        return [.. kept, .. corrections, .. returned];
    }

    /// <summary>Keeps a file from putting a ticket back into the booking that its transfer took it out of.</summary>
    public static IEnumerable<PlannedRow> KeepOutOfFormerBookings(PlanDraft draft) =>
        draft
            .AcceptedRows.Where(row =>
                row is { IsTransfer: false, Ticket.Booking: null, Booking: { } booking }
                && draft.Tickets.ListEarlier(row.CertificateId).Any(earlier => earlier.Booking?.Id == booking.Id)
            )
            .Select(row =>
                row.Keep([ImportedValue.BookingKey, ImportedValue.BuyerNameKey, ImportedValue.BuyerEmailKey])
            );

    public static IEnumerable<PlannedRow> WarnAboutTransfers(PlanDraft draft) =>
        draft
            .Rows.Where(row => row.Result.Outcome is ImportOutcome.Transferred)
            .Select(row => row.Warn(DescribeTransfer(draft, row.Ticket!)).Warn(FindBarcodeWarning(row)));

    private static ImportProblem DescribeTransfer(PlanDraft draft, CertificateInfo known) =>
        new(
            "transferred",
            Translatable(
                "The ticket of {name} stops working, and this attendee gets a new one, which you still have to send.",
                draft.Known.MayBeShown ? known.Name : "…"
            )
        );

    private static ImportProblem? FindBarcodeWarning(PlannedRow row)
    {
        if (row.Ticket!.Barcodes is not { Length: > 0 } barcodes)
        {
            return null;
        }

        if (barcodes.Intersect(row.ListedBarcodes).Any())
        {
            return s_barcodeTransferred;
        }

        return row.Barcode is null ? s_barcodeWithdrawn : null;
    }

    private static IEnumerable<PlannedRow> FindChanges(PlanDraft draft) =>
        draft
            .AcceptedRows.Where(row => row is { IsValid: true, Ticket: { Revoked: false, Erased: false } })
            .Where(row => row is { IsHolderDecided: false, Evidence: not MatchEvidence.Answer })
            .Where(row => Classify(row) is not HolderChange.None);

    private static HolderChange Classify(PlannedRow row) =>
        HolderChangeRules.Classify(GetCurrentOwner(row), row.Incoming.Owner);

    private static bool IsAnotherPerson(PlannedRow row) =>
        HolderChangeRules.IsAnotherPerson(GetCurrentOwner(row), row.Incoming.Owner);

    private static TicketOwner GetCurrentOwner(PlannedRow row)
    {
        var known = row.Ticket!;
        return new(row.CurrentName, known.Email, known.Booking);
    }

    /// <summary>Returns the key of the value that identifies the person: the name, if both sides have one.</summary>
    private static string GetDecisiveKey(PlannedRow row)
    {
        if (row.Key.Name.Length > 0 && row.CurrentName.Length > 0)
        {
            return ImportedValue.NameKey;
        }

        var emailKey = ImportedValue.GetMetadataKey(HolderKeys.Email);
        var hasEmail = row.ListValues().Any(value => value.Key == emailKey && value.InFile.Length > 0);
        return hasEmail ? emailKey : ImportedValue.BuyerEmailKey;
    }

    private static List<string> ListPersonalKeys(PlannedRow row) =>
        [.. row.ListValues().Where(value => value.DescribesPerson).Select(value => value.Key)];

    /// <summary>Returns whether an earlier certificate of the ticket has the row's name, or may have had it.</summary>
    private static bool MayNameFormerHolder(PlanDraft draft, PlannedRow row) =>
        draft
            .Tickets.ListEarlier(row.CertificateId)
            .Where(earlier => !earlier.Deleted)
            .Any(earlier =>
                earlier.Erased
                || !HolderChangeRules.IsAnotherPerson(
                    new(earlier.NameOrEmpty, earlier.Recipient),
                    new(row.Result.Name, row.Key.Email)
                )
            );

    private static ChangeOrigin FindOrigin(PlanDraft draft, PlannedRow row)
    {
        var key = GetDecisiveKey(row);
        var changed = draft.Baselines.Compare(row).FirstOrDefault(values => values.Any(value => value.Key == key));
        return changed?.Key ?? ChangeOrigin.Unknown;
    }

    /// <param name="isCertain">Whether the suggestion applies without confirmation.</param>
    private static IEnumerable<PlannedRow> Ask(
        PlanDraft draft,
        string id,
        LocalizableText text,
        IEnumerable<PlannedRow> affected,
        string suggestion,
        bool isCertain = false
    )
    {
        var rows = affected.OrderBy(row => row.Line).ToList();
        if (rows.Count == 0)
        {
            return [];
        }

        var fullText = Translatable(
            "{kind}, such as {example}",
            text,
            SamePersonQuestion.DescribeBothSides(draft, rows[0])
        );
        var question = new ImportQuestion(id, Translatable("Same person or another?"), fullText, rows.Count, s_choices)
        {
            Answer = isCertain ? suggestion : null,
            Suggestion = suggestion,
        };
        var answers = draft.Questions.AskForEach(
            question,
            rows.ConvertAll(row => ($"{row.CertificateId}", row.Line, SamePersonQuestion.DescribeBothSides(draft, row)))
        );
        return rows.Zip(answers, (row, answer) => ApplyAnswer(row with { IsHolderDecided = true }, answer));
    }

    private static PlannedRow ApplyAnswer(PlannedRow row, string? answer)
    {
        if (answer == Transfer)
        {
            var transfer = row with { IsTransfer = true };
            return transfer with { KeptValues = row.KeptValues.Except(ListPersonalKeys(transfer)) };
        }

        return answer == Skip ? row.Warn(s_otherHolder).WithOutcome(ImportOutcome.Skipped) : row;
    }
}
