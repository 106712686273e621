using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>The second step of an import: decides what to do with each row. It uses no I/O and no clock.</summary>
/// <remarks>
/// A new doubtful case gets a question or a manual choice, and not another rule. Reordering the rules can give a row
/// another ticket, so tests compare the plans for sample files with stored ones.
/// </remarks>
public static class ImportPlanner
{
    /// <summary>Which existing ticket a row means. The first rule that finds a free ticket decides.</summary>
    private static readonly ImportRule[] s_matchingRules =
    [
        EarlierImportRules.NumberEqualRowsAsBefore,
        // Evidence that singles out one ticket.
        IdentifierRules.SameBarcode,
        IdentifierRules.SameExportedUuid,
        SessionImportRules.WithinEachSession(PersonRules.SameNameAndPersonalNumber),
        EarlierImportRules.SameRowAsLastTime,
        EarlierImportRules.SameCancellationAsLastTime,
        EarlierImportRules.SameWithheldBarcodeAsLastTime,
        EarlierImportRules.CreatedByInterruptedImport,
        NumberAndNameRules.SameTicketNumber,
        SessionImportRules.WithinEachSession([
            // The tickets of one booking.
            .. WithinBookingRules.ForRowsWithoutKeys,
            BookingColumnRules.FileGainedBuyers,
            .. WithinBookingRules.ForRowsThatGainedKeys,
            BookingColumnRules.FileGainedReferences,
            BookingColumnRules.FileLostReferences,
            // Names. The user can take back a doubtful match.
            NumberAndNameRules.SameNameAndFirstBookingReference,
            NumberAndNameRules.SameNameWithoutBookingReference,
            NamesakeRules.AskIfPurchaseSharesOnlyName,
            EarlierImportRules.SameNameAsLastTime,
            NamesakeRules.AskIfPersonalNumberDiffers,
            NamesakeRules.AskIfFromAnotherList,
        ]),
        // A file must not restore an erased attendee.
        ErasedTicketRules.CreatedForSameName,
        ErasedTicketRules.CreatedNamelessInSameBooking,
        ErasedTicketRules.SameRowAsLastTime,
        ErasedTicketRules.CreatedWithoutSession,
        // The last checks before a row counts as a new attendee.
        TicketLookups.NoteSearchesForCorrections,
        SessionImportRules.WithinEachSession(PersonRules.AskIfNameOrAddressChanged, CorrectionRules.AskIfCorrected),
        SessionImportRules.AskIfMoved,
        SessionImportRules.SamePersonWithoutSession,
        // This comes last, so that no other rule matches a row that the user has declared an addition.
        SessionImportRules.WithinEachSession(PartialBookingRules.AskIfRowAddsTicket),
    ];

    /// <summary>What happens to each ticket.</summary>
    private static readonly ImportRule[] s_changeRules =
    [
        IdentifierRules.DeriveRemainingUuids,
        SpareTicketRules.CancelAboveQuantity,
        SpareTicketRules.KeepUsedTickets,
        // A new holder is decided first, and so inherits none of the corrections that staff made for the former one.
        TransferRules.AskAboutNewHolders,
        StaffEditRules.AskWhichVersionApplies,
        TransferRules.AskAboutRemainingNames,
        TransferRules.KeepOutOfFormerBookings,
        BlockRules.AskWhichBlocksAreLifted,
        EmptyCells.RemoveImportedBarcodes,
        ScopeImportRules.AskAboutEmptyCells,
        ScopeImportRules.AskAboutPasses,
        OutcomeRules.DecideOutcomes,
        SessionImportRules.RefuseNewTicketsAfterCallOff,
        TransferRules.WarnAboutTransfers,
        WarningRules.WarnAboutDoubtfulRows,
        WarningRules.WarnAboutChangesAtTheDoor,
        WarningRules.WarnIfSkippedRowKeepsTicket,
        SessionImportRules.WarnAboutSessions,
        ScopeImportRules.DescribeChoices,
        OutcomeRules.DescribeChanges,
        PassEndRules.WarnIfEndDiffers,
        BalanceRules.SetOpeningBalances,
        NewTypeRules.WarnIfNoRoom,
    ];

    /// <param name="file">The rows, and the user's answers.</param>
    public static ImportPlan Plan(IncomingFile file, EventTickets known)
    {
        var baselines = new ImportBaselines(known);
        var questions = new QuestionList(file.Context.Table);
        var rows = RepeatedRows.Resolve(file.Rows, questions, known, baselines);
        var draft = new PlanDraft(file.Context, rows, known, baselines, questions);
        if (!known.IsEmpty)
        {
            draft.Apply(s_matchingRules);
        }

        draft.Apply(s_changeRules);
        EnsureOneRowPerTicket(draft);
        var (missing, missingCount) = ListMissing(draft);
        return new(
            file,
            draft.AllRows,
            NewTypeRules.ListTypesToAdd(draft),
            [.. file.Questions, .. questions.Questions],
            baselines,
            missing,
            missingCount
        );
    }

    /// <remarks>A ticket that is not loaded has none of the file's keys, so it is missing.</remarks>
    private static (List<ExistingRecord>? First, int Count) ListMissing(PlanDraft draft)
    {
        var known = draft.Known;
        known.Lookups?.Sessions.UnionWith(known.Sessions.Count == 0 ? [null] : draft.Rows.Select(row => row.SessionId));
        if (!known.MayBeShown)
        {
            return (null, 0);
        }

        var listable = draft
            .InListedSessions(draft.Tickets.All)
            .Where(ticket => ticket is { Revoked: false, Erased: false })
            .ToList();
        var unloadedCount = Math.Max(0, (known.Totals?.Listable ?? 0) - listable.Count);
        var missing = ImportDifferences.ListMissing(draft.AllRows, listable);
        var first = missing
            .Take(known.MaxMissing ?? missing.Count)
            .Select(ticket => draft.Differences.Describe(ticket, draft.PersonalNumbers));
        return ([.. first], missing.Count + unloadedCount);
    }

    private static void EnsureOneRowPerTicket(PlanDraft draft)
    {
        if (draft.Rows.Any(row => draft.FindRow(row.CertificateId) is { } owner && owner.Position != row.Position))
        {
            throw new InvalidOperationException("An import rule has given one ticket to two rows.");
        }
    }
}
