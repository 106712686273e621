namespace Actors.Api.Tallying.Common;

/// <summary>The errors that the tallying API returns.</summary>
public static class TallyProblems
{
    public static readonly Problem CampaignUnknown = new(
        "campaign_unknown",
        404,
        Translatable("This event does not exist.")
    );
    public static readonly Problem FindingChanged = new(
        "finding_changed",
        409,
        Translatable("This warning has changed or no longer applies. Check it again.")
    );
    public static readonly Problem NoRecipients = new(
        "no_recipients",
        409,
        Translatable("None of these attendees has a valid ticket and an email address.")
    );
    public static readonly Problem CampaignExists = new(
        "campaign_exists",
        409,
        Translatable("An event already has, or once had, this name. Choose another, for example by adding the year.")
    );
    public static readonly Problem CampaignArchived = new(
        "campaign_archived",
        409,
        Translatable("This event is archived. Take it out of the archive in its settings first.")
    );

    public static readonly Problem CampaignAnonymised = new(
        "campaign_anonymised",
        409,
        Translatable("This event is anonymised and can no longer be changed. Copy it to use its settings again.")
    );

    public static readonly Problem CampaignDeleted = new(
        "campaign_deleted",
        409,
        Translatable("This event was deleted, and its name stays reserved. Create an event with another name.")
    );

    public static readonly Problem CampaignClosed = new(
        "campaign_closed",
        409,
        Translatable("This event has just been anonymised or deleted.")
    );

    public static readonly Problem ScanUnknown = new(
        "scan_unknown",
        404,
        Translatable("This scan does not exist for this attendee.")
    );
    public static readonly Problem ScanNotUndoable = new(
        "scan_not_undoable",
        409,
        Translatable("Only a check-in or a check-out can be undone, and only until it expires from the scan log.")
    );
    public static readonly Problem EventIdInUse = new(
        "event_id_in_use",
        409,
        Translatable("This 'eventId' belongs to another scan. Use a new random UUID.")
    );
    public static readonly Problem OperationUnknown = new(
        "operation_unknown",
        404,
        Translatable("This operation has not been started.")
    );
    public static readonly Problem CertificateUnknown = new(
        "certificate_unknown",
        404,
        Translatable("This ticket does not exist.")
    );
    public static readonly Problem SessionUnknown = new(
        "event_session_unknown",
        404,
        Translatable("This event has no such session.")
    );

    public static readonly Problem HasSessions = new(
        "campaign_has_sessions",
        409,
        Translatable("This event takes its dates and times from its sessions. Change the sessions instead.")
    );

    public static readonly Problem SessionCalledOff = new(
        "session_called_off",
        409,
        Translatable("This session or event has been called off.")
    );

    public static readonly Problem TicketFollowsPermit = new(
        "ticket_follows_permit",
        409,
        Translatable("This ticket stands for a permit. Change the dates or the holder of the permit instead.")
    );

    public static readonly Problem CodeUnknown = new("code_unknown", 404, Translatable("No ticket has this code."));
    public static readonly Problem ConflictUnknown = new(
        "conflict_unknown",
        404,
        Translatable("This conflict does not exist.")
    );
    public static readonly Problem ReaderUnknown = new(
        "reader_unknown",
        404,
        Translatable("This scanner does not exist.")
    );
    public static readonly Problem AttendeeListUpdating = new(
        "attendee_list_updating",
        503,
        Translatable("The attendee list is being updated. It will be available shortly.")
    );
    public static readonly Problem SnapshotNotReady = new(
        "snapshot_not_ready",
        503,
        Translatable("The tickets are being prepared for download. Try again in a few seconds.")
    );
    public static readonly Problem TooManySnapshotDownloads = new(
        "busy",
        503,
        Translatable("Too many phones are downloading tickets with this scanner's link. Try again in a minute.")
    );
    public static readonly Problem ReaderNotTallying = new(
        "reader_not_tallying",
        403,
        Translatable("Check-in is not enabled for this scanner.")
    );
    public static readonly Problem LinkReplaced = new(
        "link_replaced",
        410,
        Translatable("This link stopped working when a ticket was replaced. Use the link in our latest email.")
    );
    public static readonly Problem NamesNotAllowed = new(
        "names_not_allowed",
        403,
        Translatable("This scanner may not search the attendee list.")
    );
    public static readonly Problem WalkInsNotAllowed = new(
        "walk_ins_not_allowed",
        403,
        Translatable("This scanner may not add walk-ins.")
    );
    public static readonly Problem ReaderExpired = new(
        "reader_expired",
        403,
        Translatable("This scanner has expired.")
    );
    public static readonly Problem ReaderNotYetValid = new(
        "reader_early",
        403,
        Translatable("This scanner is not valid yet.")
    );
    public static readonly Problem TooManyMetadataReads = new(
        "too_many_reads",
        429,
        Translatable("This scanner has looked up too many tickets. Try again in a minute.")
    );
    public static readonly Problem OtherCampaign = new(
        "other_campaign",
        409,
        Translatable("The UUID belongs to another event.")
    );
    public static readonly Problem CertificateRevoked = new(
        "certificate_revoked",
        409,
        Translatable("This ticket is revoked and can no longer be changed. Replace it first.")
    );
    public static readonly Problem CertificateBlocked = new(
        "certificate_blocked",
        409,
        Translatable("This ticket is blocked. Unblock it first.")
    );
    public static readonly Problem CertificateTransferred = new(
        "certificate_transferred",
        409,
        Translatable("This ticket was transferred to another person, who has a new one.")
    );
    public static readonly Problem CertificateErased = new(
        "certificate_erased",
        409,
        Translatable("This attendee was erased, and the ticket cannot be restored. Add a new attendee instead.")
    );
    public static readonly Problem CertificateChanged = new(
        "certificate_changed",
        409,
        Translatable("This attendee was edited in the meantime. Close the form and open it again.")
    );
    public static readonly Problem CertificateTooLarge = new(
        "certificate_too_large",
        400,
        Translatable("The ticket has too much data for its QR code, too much metadata, or the same field twice.")
    );
    public static readonly Problem BarcodeTaken = new(
        "barcode_taken",
        409,
        Translatable("Another ticket has this barcode. Remove it from that ticket first. A revoked ticket keeps it.")
    );
    public static readonly Problem TooManySigningKeys = new(
        "too_many_keys",
        409,
        Translatable("An event can have at most 16 signing keys. Old keys are kept to verify existing tickets.")
    );

    public static Problem? FromStatus(ReaderStatus status) =>
        status switch
        {
            ReaderStatus.Unknown => ReaderUnknown,
            ReaderStatus.NotTallying => ReaderNotTallying,
            ReaderStatus.Expired => ReaderExpired,
            ReaderStatus.Early => ReaderNotYetValid,
            _ => null,
        };

    public static Problem? FromStatus(SaveCertificateStatus status) =>
        status switch
        {
            SaveCertificateStatus.UnknownCampaign => CampaignUnknown,
            SaveCertificateStatus.CampaignClosed => CampaignClosed,
            SaveCertificateStatus.OtherCampaign => OtherCampaign,
            SaveCertificateStatus.Revoked => CertificateRevoked,
            SaveCertificateStatus.TooLarge => CertificateTooLarge,
            SaveCertificateStatus.Changed => CertificateChanged,
            SaveCertificateStatus.BarcodeTaken => BarcodeTaken,
            SaveCertificateStatus.UnknownSession => SessionUnknown,
            SaveCertificateStatus.SessionCalledOff => SessionCalledOff,
            SaveCertificateStatus.FollowsPermit => TicketFollowsPermit,
            _ => null,
        };

    /// <summary>Returns why a certificate was rejected, or null if it was saved.</summary>
    public static Problem? FromOutcome(SaveCertificateOutcome outcome) =>
        outcome.IsErased ? CertificateErased : FromStatus(outcome.Status);

    /// <exception cref="ProblemException">The certificate was not saved.</exception>
    public static void ThrowIfRejected(SaveCertificateOutcome outcome)
    {
        if (FromOutcome(outcome) is not { } problem)
        {
            return;
        }

        throw problem == CertificateTooLarge
            ? ProblemException.ForField(ProblemException.WholeBody, problem.Title, problem)
            : new ProblemException(problem);
    }

    public static Problem? FromStatus(SaveReaderStatus status) =>
        status switch
        {
            SaveReaderStatus.UnknownCampaign => CampaignUnknown,
            SaveReaderStatus.CampaignClosed => CampaignClosed,
            SaveReaderStatus.OtherCampaign => OtherCampaign,
            _ => null,
        };
}
