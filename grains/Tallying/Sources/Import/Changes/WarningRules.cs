using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Gives a row the most important reason to review it, if there is one.</summary>
internal static class WarningRules
{
    public static IEnumerable<PlannedRow> WarnAboutDoubtfulRows(PlanDraft draft)
    {
        var notInFile = draft
            .Known.Tickets.Where(ticket => !ticket.Revoked)
            .ExceptBy(draft.Rows.Select(row => row.CertificateId), ticket => ticket.Id)
            .ToList();

        // A row without the ticket's name or address may have taken it from the row that has both.
        var takenByOthers = draft
            .Rows.Where(row => row is { HasUniqueKey: false, Ticket.Revoked: false })
            .Where(row => row.Key != draft.Tickets.GetKey(row.Ticket!))
            .Select(row => row.Ticket!);
        var unlisted = notInFile.ToLookup(ticket => ticket.SessionId);
        var undescribed = notInFile.Concat(takenByOthers).ToLookup(ticket => ticket.SessionId);
        return draft
            .AcceptedRows.GroupBy(row => row.SessionId)
            .SelectMany(rows =>
            {
                var absent = undescribed[rows.Key].ToLookup(ticket => draft.Tickets.GetKey(ticket).Name);
                var similar = new SimilarNames(unlisted[rows.Key].Select(ticket => ticket.NameOrEmpty));
                return rows.Select(row => row.Warn(GetWarning(row, absent, draft.Tickets, similar)));
            });
    }

    /// <summary>These warnings come in addition, so that no other reason for a review hides them.</summary>
    public static IEnumerable<PlannedRow> WarnAboutChangesAtTheDoor(PlanDraft draft)
    {
        return draft
            .Rows.Where(row => row is { IsImported: true, Ticket: not null })
            .Select(row => row.Warn(FindBlockWarning(row)).Warn(FindBarcodeWarning(row)));

        static ImportProblem? FindBlockWarning(PlannedRow row) =>
            row switch
            {
                { LiftsBlock: true } => AttendeeRowProblems.Unblocked,
                { Ticket.Blocked: true } => AttendeeRowProblems.StillBlocked,
                _ => null,
            };

        static ImportProblem? FindBarcodeWarning(PlannedRow row) =>
            row switch
            {
                { RemovedBarcode: not null } => AttendeeRowProblems.BarcodeRemoved,
                _ when EmptyCells.LacksBarcodeOfTicket(row) => AttendeeRowProblems.BarcodeKept,
                _ => null,
            };
    }

    /// <summary>Leaving a row out looks like a cancellation, but does nothing to an existing ticket.</summary>
    public static IEnumerable<PlannedRow> WarnIfSkippedRowKeepsTicket(PlanDraft draft)
    {
        var skipped = draft
            .AllRows.Where(row => row.Incoming.SkipMark is RowMark.LeftOut or RowMark.Hidden or RowMark.Struck)
            .ToList();
        if (skipped.Count == 0)
        {
            return [];
        }

        draft.Known.Lookups?.Names.UnionWith(skipped.Select(row => row.Key.Name));
        draft.Known.Lookups?.Addresses.UnionWith(
            skipped.Where(row => row.Key is { Name: "", Email: not "" }).Select(row => row.Key.Email)
        );
        var valid = draft
            .FreeTickets.Where(ticket => ticket is { Revoked: false, Blocked: false })
            .SelectMany(ticket => ListKeys(draft.Tickets.GetKey(ticket), ticket.Barcodes ?? []))
            .Where(key => key.Length > 0)
            .ToHashSet(StringComparer.Ordinal);
        return skipped
            .Where(row => valid.Overlaps(ListKeys(row.Key, row.ListedBarcodes)))
            .Select(row => row.Warn(AttendeeRowProblems.TicketStaysValid));

        // A family often shares one address, so it identifies only a ticket without a name.
        static string[] ListKeys(PersonKey key, BarcodeHash[] barcodes) =>
            [key.TicketNumber, key.Name.Length > 0 ? key.Name : key.Email, .. barcodes.Select(code => code.Value)];
    }

    /// <summary>Returns a warning if the row should be reviewed, otherwise null.</summary>
    /// <param name="notInFile">The tickets that no row describes, by their normalised name.</param>
    private static ImportProblem? GetWarning(
        PlannedRow row,
        ILookup<string, CertificateInfo> notInFile,
        TicketIndex tickets,
        SimilarNames similar
    )
    {
        if (row.KeptValues.Contains(ImportedValue.BlockedKey))
        {
            return null;
        }

        if (row.Incoming.Status is RowStatus.OnHold)
        {
            return row.Result.Outcome is ImportOutcome.Cancelled
                ? AttendeeRowProblems.OnHoldLeftOut
                : AttendeeRowProblems.OnHoldBlocked;
        }

        if (!row.IsValid && row.Result.Outcome is ImportOutcome.Blocked or ImportOutcome.Unchanged)
        {
            return AttendeeRowProblems.CancelledAndBlocked;
        }

        if (!row.IsImported)
        {
            return null;
        }

        if (row.IsBarcodeLost)
        {
            return AttendeeRowProblems.BarcodeLost;
        }

        ImportProblem? warning = null;
        if (row.Ticket is { } known)
        {
            warning = GetMatchWarning(row, known, tickets.GetKey(known));
        }
        else if (notInFile[row.Key.Name].Any(ticket => tickets.WalkIns.Contains(ticket.Id)))
        {
            warning = AttendeeRowProblems.WalkInWithSameName;
        }
        else if (row.Key.Name.Length > 0 && notInFile[row.Key.Name].Any(ticket => MayBeSameTicket(row, ticket)))
        {
            var hasSameAddress = notInFile[row.Key.Name].Any(ticket => tickets.GetKey(ticket).Email == row.Key.Email);
            warning = hasSameAddress ? AttendeeRowProblems.SameHolderExists : AttendeeRowProblems.SameNameExists;
        }
        else if (row is { HasUniqueKey: false, Key.Email: "" } && similar.HasOneLike(row.Result.Name))
        {
            warning = AttendeeRowProblems.SimilarNameExists;
        }

        return warning ?? (row.Incoming.HasOmittedCell ? AttendeeRowProblems.BarcodeInCell : null);
    }

    /// <summary>A new ticket number shows a second purchase only if the first has a number too.</summary>
    private static bool MayBeSameTicket(PlannedRow row, CertificateInfo ticket) =>
        row.Key.TicketNumber.Length == 0 || ticket.Reference.Length == 0;

    private static ImportProblem? GetMatchWarning(PlannedRow row, CertificateInfo known, PersonKey old)
    {
        if (row.IsTransfer)
        {
            return null;
        }

        if (old.Name.Length > 0 && old.Name != row.Key.Name && (row.TakesName || new RowMerge(row).ClearsName))
        {
            return new("renamed", Translatable("The name was {name}. The ticket stays valid.", known.Name));
        }

        if (row.ReplacesBarcode)
        {
            return AttendeeRowProblems.BarcodeChanged;
        }

        if (row.HasLostLeadingZeros)
        {
            return AttendeeRowProblems.LeadingZerosLost;
        }

        var isEmailMissing = old.Email.Length == 0 || row.Key.Email.Length == 0;
        var isMatchedByNameOnly = !row.IsMatchCertain && old.Identity != row.Key.Identity && isEmailMissing;
        var mayChangeNamesake = row is { MayBeNamesake: true, Result.Outcome: ImportOutcome.Updated };
        return isMatchedByNameOnly || mayChangeNamesake ? AttendeeRowProblems.MatchedByNameOnly : null;
    }
}
