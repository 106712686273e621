using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>The errors and warnings that an import reports for a row.</summary>
public static class AttendeeRowProblems
{
    /// <summary>The warning for a ticket that the import would revoke if it were asked to.</summary>
    public static readonly ImportProblem CancelledAndBlocked = new(
        "cancelled_blocked",
        Translatable("The ticket is no longer valid in the file, so it is blocked here.")
    );

    public static readonly ImportProblem EmailIncomplete = new(
        "email_incomplete",
        Translatable("The email address has no ending such as “.org”, so the ticket may not arrive.")
    );

    public static readonly ImportProblem RepeatedRow = new(
        "row_repeated",
        Translatable("An earlier row has the same name and email address.")
    );

    public static readonly ImportProblem RepeatedName = new(
        RepeatedRow.Code,
        Translatable("An earlier row has the same name.")
    );

    public static readonly ImportProblem TicketStaysValid = new(
        "ticket_stays_valid",
        Translatable("This attendee already has a ticket, which stays valid unless you revoke it.")
    );

    public static readonly ImportProblem TicketRevoked = new(
        "certificate_revoked",
        Translatable(
            "This ticket was revoked. To admit the attendee again, open them in the list and select “Replace ticket”."
        )
    );

    public static readonly ImportProblem TicketErased = new(
        "certificate_erased",
        Translatable(
            "This attendee was erased, so the import does not restore the ticket. If they have registered again, add "
                + "them by hand in the attendee list. Otherwise, remove the row from your file."
        )
    );

    public static readonly ImportProblem SessionCalledOff = new(
        "session_called_off",
        Translatable("This session has been called off.")
    );

    public static readonly ImportProblem FollowsPermit = new(
        "ticket_follows_permit",
        Translatable("This ticket stands for a permit. Change the dates or the holder of the permit instead.")
    );

    public static readonly ImportProblem EditedDuringImport = new(
        "certificate_changed",
        Translatable("This attendee was edited during the import. Import the file again.")
    );

    public static readonly ImportProblem BarcodeChanged = new(
        "barcode_changed",
        Translatable(
            "This barcode replaces the attendee’s previous one, which stops working. If it is an additional ticket, "
                + "import a file that lists both."
        )
    );

    public static readonly ImportProblem LeadingZerosLost = new(
        "barcode_zeros_lost",
        Translatable(
            "The barcode has lost its leading zeros, so the stored one is kept. Import the original file, or new "
                + "tickets may not scan."
        )
    );

    public static readonly ImportProblem OnHoldLeftOut = new(
        "on_hold",
        Translatable("The ticket is unpaid, pending or blocked in the file. Import it again when it is valid.")
    );

    public static readonly ImportProblem OnHoldBlocked = new(
        "on_hold_blocked",
        Translatable("The ticket is unpaid, pending or blocked in the file, so it is blocked here.")
    );

    public static readonly ImportProblem Unblocked = new(
        "unblocked",
        Translatable("The ticket is valid in the file, so it is unblocked.")
    );

    public static readonly ImportProblem BarcodeRemoved = new(
        "barcode_removed",
        Translatable("This row no longer has a barcode, so the imported one stops working.")
    );

    public static readonly ImportProblem BarcodeKept = new(
        "barcode_kept",
        Translatable("This row has no barcode, but the ticket keeps one that the last import did not set.")
    );

    public static readonly ImportProblem StillBlocked = new(
        "still_blocked",
        Translatable("The ticket is valid in the file, but stays blocked here until you unblock it.")
    );

    public static readonly ImportProblem BarcodeLost = new(
        "barcode_lost",
        Translatable("This ticket was replaced or transferred, so this barcode is not valid. Only the new ticket is.")
    );

    public static readonly ImportProblem BarcodeInCell = new(
        "barcode_in_cell",
        Translatable("Another cell of this row contains a barcode. It is left out, because barcodes are secret.")
    );

    public static readonly ImportProblem MatchedByNameOnly = new(
        "found_by_name",
        Translatable("Matched by name only. If this is a different attendee, add an initial to the name in the file.")
    );

    public static readonly ImportProblem NameTaken = new(
        "ambiguous",
        Translatable("Another attendee has this name. Add an email address or an initial to this row.")
    );

    public static readonly ImportProblem SameNameExists = new(
        "namesake",
        Translatable(
            "An attendee with this name already has a ticket. If it is the same attendee, first correct their "
                + "email address in the attendee list."
        )
    );

    public static readonly ImportProblem SameHolderExists = new(
        "namesake",
        Translatable("An attendee with this name already has a ticket. This row adds another.")
    );

    public static readonly ImportProblem SimilarNameExists = new(
        "similar_name",
        Translatable(
            "An attendee with almost the same name already has a ticket. If it is the same attendee, "
                + "first correct their name in the attendee list."
        )
    );

    public static readonly ImportProblem WalkInWithSameName = new(
        "walk_in_namesake",
        Translatable(
            "A walk-in has the same name, and keeps a separate ticket. If it is the same attendee, revoke one of the two."
        )
    );

    public static readonly ImportProblem TicketTypeNotCreated = new(
        "too_many_ticket_types",
        Translatable(
            "An event can have at most {max} ticket types. This ticket is imported, but its type is not listed in "
                + "the entry rules.",
            EntryRules.MaxTypes
        )
    );
}
