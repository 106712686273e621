namespace Actors.Tallying.Sources;

/// <summary>Decides which of the selected tickets a bulk action changes. All methods are pure functions.</summary>
public static class BulkRules
{
    /// <summary>Returns a pending item if a check-in, check-out or edit is needed, or else the result.</summary>
    /// <param name="attendee">Null if the selected certificate is unknown or has been replaced.</param>
    public static BulkItem DecideChange(BulkCommand command, Guid id, Attendee? attendee, DateTimeOffset now)
    {
        // The holder of a revoked ticket can still be inside.
        if (
            attendee is null
            || (command.Kind is not (BulkActionKind.CheckOut or BulkActionKind.ClearStay) && !HasValidTicket(attendee))
        )
        {
            return BulkItem.Refuse(id, ScanAnswer.Revoked);
        }

        var ticket = attendee.Certificate;
        if (command.Kind is BulkActionKind.ChangeValidity && ticket.SessionId is not null)
        {
            return new(id, BulkOutcome.Refused) { IsInSession = true };
        }

        var isUnchanged = command.Kind switch
        {
            BulkActionKind.CheckIn => attendee.State.GetVisit(command.Zone).IsInsideAt(now),
            BulkActionKind.CheckOut => !attendee.State.GetVisit(command.Zone).AwaitsExitAt(now),
            BulkActionKind.ClearStay => !attendee.State.GetVisit(command.Zone).IsNotCheckedOutAt(now),
            BulkActionKind.ChangeType => (ticket.Type ?? "") == command.Type,
            BulkActionKind.ChangeValidity => new OwnValidity(ticket.ValidityStart, ticket.ValidityEnd)
                == GetValidity(command, ticket),
            BulkActionKind.ChangeSession => KeepsSessions(command, ticket),
            BulkActionKind.Block => ticket.Blocked,
            BulkActionKind.Unblock => !ticket.Blocked,
            _ => throw new ArgumentOutOfRangeException(nameof(command)),
        };
        if (isUnchanged)
        {
            return new(id, BulkOutcome.Unchanged);
        }

        return new(id) { Revision = ChangesPresence(command) ? null : ticket.Revision };
    }

    /// <summary>Returns the validity that a command gives a ticket, or null if it is about something else.</summary>
    public static OwnValidity? GetValidity(BulkCommand command, CertificateInfo ticket) =>
        command.Validity is { } stated
            ? new OwnValidity(
                command.KeepsStart ? ticket.ValidityStart : stated.Start,
                command.KeepsEnd ? ticket.ValidityEnd : stated.End
            )
            : null;

    /// <summary>Returns whether staff ask for a value that an import has left, which no import then takes back.</summary>
    public static bool ConfirmsImport(BulkCommand command, BulkItem item, Attendee? attendee) =>
        !ChangesPresence(command)
        && item.Outcome is BulkOutcome.Unchanged
        && attendee is { Certificate: var ticket }
        && (ticket.IsAsImported || (command.Kind is BulkActionKind.Block && ticket.BlockedBy != BlockOrigin.Decision));

    /// <summary>Returns the edit that changes no value, but makes the ticket's state a decision of staff.</summary>
    public static TicketEdit CreateConfirmation(BulkCommand command) =>
        new(Blocked: command.Kind is BulkActionKind.Block ? true : null);

    /// <summary>Returns the result that revoking or deleting a ticket will have.</summary>
    public static BulkItem DecideWithdrawal(BulkActionKind kind, Guid id, TicketUsage? usage) =>
        usage is { IsReplaced: false, Ticket: var ticket }
        && (!ticket.Revoked || (kind is BulkActionKind.Delete && !ticket.Erased))
            ? DescribeWithdrawn(usage)
            : new(id, BulkOutcome.Unchanged);

    public static BulkItem DescribeWithdrawn(TicketUsage usage) =>
        new(usage.Ticket.Id, BulkOutcome.Done) { WasScanned = usage.Passages > 0, WasMailed = usage.WasSent };

    public static bool HasValidTicket(Attendee attendee) => attendee.Certificate is { Revoked: false, Erased: false };

    private static bool KeepsSessions(BulkCommand command, CertificateInfo ticket) =>
        command.SessionId switch
        {
            null => ticket is not { SessionId: null, Scope: SessionScope.NotChosen },
            { } id when id == Guid.Empty => ticket.SessionId is null && ticket.Scope == command.Scope,
            { } id => ticket.SessionId == id,
        };

    private static bool ChangesPresence(BulkCommand command) =>
        command.Kind is BulkActionKind.CheckIn or BulkActionKind.CheckOut or BulkActionKind.ClearStay;
}
