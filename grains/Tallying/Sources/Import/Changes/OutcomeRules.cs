using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Decides whether a row adds, changes or withdraws a ticket.</summary>
internal static class OutcomeRules
{
    public static IEnumerable<PlannedRow> DecideOutcomes(PlanDraft draft) =>
        draft.AcceptedRows.Select(row =>
            row.IsValid ? DecideValid(row) : row.WithOutcome(DecideWithdrawn(row, draft.Table.RevokeCancelled))
        );

    /// <summary>Adds the old and new values to each imported row, and the warnings about them.</summary>
    public static IEnumerable<PlannedRow> DescribeChanges(PlanDraft draft)
    {
        var described = draft.Rows.Where(row =>
            row.IsImported && (row.Ticket is not null || row.Incoming.CellWarnings.Length > 0)
        );
        foreach (var row in described)
        {
            var result = row.Result with
            {
                Warnings = row.Result.Warnings.AddRange(row.Incoming.CellWarnings),
                Changes = [.. draft.Differences.ListChanges(row)],
            };
            yield return row with
            {
                Result = result.WarnIfProblem(draft.Differences.FindTypeWarning(row)),
            };
        }
    }

    private static ImportOutcome DecideWithdrawn(PlannedRow row, bool revoke)
    {
        var known = row.Ticket;
        if (known is null || known.Revoked || known.Erased)
        {
            return ImportOutcome.Cancelled;
        }

        if (row.KeptValues.Contains(ImportedValue.BlockedKey))
        {
            return ImportOutcome.Unchanged;
        }

        if (revoke && row.Incoming.Status is RowStatus.Cancelled)
        {
            return ImportOutcome.Revoked;
        }

        // Blocking can be undone, so it needs no confirmation.
        return known.Blocked ? ImportOutcome.Unchanged : ImportOutcome.Blocked;
    }

    private static PlannedRow DecideValid(PlannedRow row)
    {
        var edit = row.ToEdit();
        if ((FindTicketProblem(row) ?? FindPermitProblem(row, edit) ?? FindEditProblem(edit)) is { } problem)
        {
            return row.Refuse(problem);
        }

        return row switch
        {
            { Ticket: null } => row,
            { IsTransfer: true } => row.WithOutcome(ImportOutcome.Transferred),
            _ => row.WithOutcome(IsUnchanged(row.Ticket, edit) ? ImportOutcome.Unchanged : ImportOutcome.Updated),
        };
    }

    private static ImportProblem? FindTicketProblem(PlannedRow row) =>
        row switch
        {
            { Ticket.Erased: true } => AttendeeRowProblems.TicketErased,
            { Ticket.Revoked: true } => AttendeeRowProblems.TicketRevoked,
            // A real barcode can end in zeros too, so the row is only rejected if a working barcode would be lost.
            { ReplacesBarcode: true } when SpreadsheetDamage.LooksRounded(row.Incoming.BarcodeCell) =>
                ImportTable.NumberRounded,
            _ => null,
        };

    private static ImportProblem? FindPermitProblem(PlannedRow row, TicketEdit edit) =>
        row.Ticket is { } known
        && PermitTickets.IsPermit(known)
        && (row.IsTransfer || PermitTickets.OverridesPermit(known, edit.ApplyTo(known)))
            ? AttendeeRowProblems.FollowsPermit
            : null;

    private static ImportProblem? FindEditProblem(TicketEdit edit)
    {
        if (edit.Validity!.Start >= edit.Validity.End)
        {
            return new("date_invalid", Translatable("The end date must be after the start date."));
        }

        var (data, metadata) = edit.Fields!;
        if (!CertificateLimits.AreSatisfiedBy(data, metadata))
        {
            return new("certificate_too_large", Translatable("Too much text for one ticket. Import fewer columns."));
        }

        foreach (var pair in data.AddRange(metadata))
        {
            if (TextPairRules.FindError(pair) is { } error)
            {
                return new("invalid", error);
            }
        }

        return null;
    }

    private static bool IsUnchanged(CertificateInfo known, TicketEdit edit) =>
        known.Data.SequenceEqual(edit.Fields!.Data)
        && known.Metadata.SequenceEqual(edit.Fields.Metadata)
        && known.ValidityStart == edit.Validity!.Start
        && known.ValidityEnd == edit.Validity.End
        && (edit.Type is null || edit.Type == known.Type)
        && edit.Blocked is null
        && (edit.Booking is null || edit.Booking == known.Booking)
        && edit.SessionId is null
        && edit.Scope is null
        && edit.Barcodes is null;
}
