namespace Actors.Tallying.Sources;

/// <summary>Decides what undoing an import does to each ticket. All methods are pure functions.</summary>
/// <remarks>
/// They look only at what is stored now, so they also continue an interrupted import or undo. A ticket that was decided
/// about since the import is no longer <see cref="CertificateInfo.IsAsImported"/>, and is kept.
/// </remarks>
public static class UndoRules
{
    public static UndoOutcome DecideAdded(TicketUsage now) =>
        now switch
        {
            { Ticket.Deleted: true } => UndoOutcome.Unchanged,
            { Ticket.Erased: true } => UndoOutcome.Erased,
            _ => FindObstacle(now, new(now.Ticket), isEdited: !now.Ticket.IsAsImported || now.FollowsShop)
                ?? UndoOutcome.Removed,
        };

    /// <param name="replacement">The certificate that has replaced it, or null.</param>
    /// <param name="secondReplacement">The certificate that has replaced that one, or null.</param>
    public static UndoOutcome DecideChanged(TicketUsage now, TicketUsage? replacement, TicketUsage? secondReplacement)
    {
        if (now.BeforeImport is not { } before)
        {
            return now.Ticket is { Erased: true, Deleted: false } ? UndoOutcome.Erased : UndoOutcome.Unchanged;
        }

        // The import or staff may have revoked the replacement, so staff must decide whether it comes back.
        if (
            before.Action is ImportAction.Revoke
            && replacement?.Ticket is { Revoked: true, Erased: false }
            && secondReplacement is null
        )
        {
            return UndoOutcome.Edited;
        }

        // A ticket that staff revoked just before the import reached it must not come back.
        if (before.Usage.Ticket.Revoked)
        {
            return UndoOutcome.Unchanged;
        }

        return before.Action switch
        {
            ImportAction.Update or ImportAction.Block => DecideUpdate(now, before),
            ImportAction.Revoke when now.Ticket.Revoked && replacement is null => DecideRevocation(now.Ticket),
            ImportAction.Transfer when replacement is not null => DecideTransfer(
                before,
                replacement,
                secondReplacement
            ),
            _ => UndoOutcome.Unchanged,
        };
    }

    /// <summary>Keeps a ticket as it is if the step would make it valid for a date that is gone.</summary>
    /// <param name="sessions">The stored sessions among those that the tickets had before the import.</param>
    public static UndoStep KeepIfCalledOff(
        UndoStep step,
        EntryRules rules,
        IReadOnlyDictionary<Guid, EventSession> sessions
    )
    {
        var isGone = step.Before?.Usage.Ticket.SessionId is { } id
            ? sessions.GetValueOrDefault(id) is not { IsCalledOff: false }
            : rules.Event.IsCalledOff;
        return isGone && step.Outcome is (UndoOutcome.Restored or UndoOutcome.Reissued)
            ? step with
            {
                Outcome = UndoOutcome.Unscheduled,
            }
            : step;
    }

    /// <summary>Returns the values to put back: the former ones, on the dates that a move has given since.</summary>
    /// <param name="current">The certificate that the import changed, or created for the new holder.</param>
    public static CertificateInfo GetValuesToRestore(TicketBeforeImport before, CertificateInfo current)
    {
        var former = before.Usage.Ticket;
        var keepsDates = HasOwnDates(former, current)
            ? before.ResultValidity == GetValidity(former)
            : former.SessionId is not null && former.SessionId == current.SessionId;
        return keepsDates
            ? former with
            {
                ValidityStart = current.ValidityStart,
                ValidityEnd = current.ValidityEnd,
            }
            : former;
    }

    /// <summary>Returns whether an imported ticket type is unchanged, and no zone refers to it.</summary>
    public static bool IsUntouched(TicketType added, EntryRules rules) =>
        ColumnTypes.ToJson(rules.FindType(added.Id)) == ColumnTypes.ToJson(added)
        && !rules.Zones.Any(zone => zone.Types?.Contains(added.Id) is true);

    private static UndoOutcome DecideUpdate(TicketUsage now, TicketBeforeImport before)
    {
        if (CertificateEdits.HaveSameValues(now.Ticket, GetValuesToRestore(before, now.Ticket)))
        {
            return UndoOutcome.Unchanged;
        }

        // An entry that an offline door uploads late is no reason to leave a ticket blocked.
        var usage = before.Action is ImportAction.Block ? now : before.Usage;
        return FindObstacle(now, usage, IsEdited(before, now.Ticket)) ?? UndoOutcome.Restored;
    }

    /// <remarks>Only its permit can give a permit's ticket a new code.</remarks>
    private static UndoOutcome DecideRevocation(CertificateInfo revoked) =>
        PermitTickets.IsPermit(revoked) ? UndoOutcome.Edited : UndoOutcome.Reissued;

    private static UndoOutcome DecideTransfer(TicketBeforeImport before, TicketUsage newHolder, TicketUsage? next)
    {
        if (newHolder.Ticket.Erased)
        {
            return newHolder.Ticket.Deleted ? UndoOutcome.Unchanged : UndoOutcome.Erased;
        }

        // The undo was interrupted after it returned the ticket, and has yet to delete the new holder. Only an undo
        // gives a holder's ID back. A transfer by staff starts another, even with the former name.
        var former = GetValuesToRestore(before, newHolder.Ticket);
        if (
            before.IsResult(newHolder.Ticket)
            && next is { Ticket: { Revoked: false } returned }
            && returned.HolderId == former.HolderId
            && returned.HasContent(former.GetContent())
        )
        {
            return UndoOutcome.Reissued;
        }

        return FindObstacle(newHolder, before.Usage, IsEdited(before, newHolder.Ticket)) ?? UndoOutcome.Reissued;
    }

    private static bool IsEdited(TicketBeforeImport before, CertificateInfo current)
    {
        // If the import changed the dates and the event has moved since, the former dates would admit on no day of it.
        var former = before.Usage.Ticket;
        var hasOutdatedDates =
            HasOwnDates(former, current)
            && before.ResultValidity != GetValidity(former)
            && before.ResultValidity != GetValidity(current);
        return !current.IsAsImported || !before.IsResult(current) || hasOutdatedDates;
    }

    /// <summary>Returns whether no session and no new period of a pass explains a difference in validity.</summary>
    private static bool HasOwnDates(CertificateInfo former, CertificateInfo current) =>
        former.SessionId is null && current.SessionId is null && former.Pass?.End == current.Pass?.End;

    private static OwnValidity GetValidity(CertificateInfo ticket) => new(ticket.ValidityStart, ticket.ValidityEnd);

    private static UndoOutcome? FindObstacle(TicketUsage now, TicketUsage before, bool isEdited) =>
        now switch
        {
            _ when now.Passages > before.Passages => UndoOutcome.Scanned,
            _ when isEdited => UndoOutcome.Edited,
            { MailId: { } mail } when mail != before.MailId => UndoOutcome.Mailed,
            _ => null,
        };
}
