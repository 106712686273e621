namespace Actors.Tallying;

/// <summary>
/// A certificate (ticket), keyed by its UUID. The grain owns the certificate's data, validity and check-in state,
/// and answers the readers that ask whether the certificate may enter.
/// </summary>
[Alias("actors.tallying.certificate")]
public interface ICertificateGrain : IGrainWithStringKey
{
    /// <summary>
    /// Decides a scan and stores it durably before returning. A retry with the same event ID returns
    /// the original decision. For the exception, see <see cref="Scan.IsOverAllowance"/>.
    /// </summary>
    /// <returns>The decision, or null if the campaign is closed. Nothing is stored then.</returns>
    [Alias("scan"), Idempotent]
    Task<ScanResponse?> ScanAsync(Scan scan);

    /// <summary>Logs a new end for each stay without an exit that a changed session or zone has made wrong.</summary>
    [Alias("update-stays"), Idempotent]
    Task UpdateStaysAsync(string campaign);

    /// <summary>Takes an attendee who is not checked out off a zone's roll, without recording an exit.</summary>
    /// <returns>False if the attendee was in another state. Nothing is stored then.</returns>
    [Alias("clear-stay"), Idempotent]
    Task<bool> ClearStayAsync(string campaign, string zone);

    /// <summary>Returns the certificate, or null if it does not exist.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<CertificateInfo?> GetAsync();

    /// <summary>Returns the requested fields of the certificate's metadata. Unknown keys are ignored.</summary>
    /// <returns>The fields, or null if the certificate does not exist in this campaign.</returns>
    [Alias("metadata"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<TextPair>?> ReadMetadataAsync(string campaign, ImmutableArray<string> keys);

    /// <summary>
    /// Creates the certificate, or overwrites its data, metadata and validity and applies the rest of the edit.
    /// </summary>
    /// <param name="openingEntries">The extra entries of a new certificate. An existing one ignores them.</param>
    [Alias("save"), Idempotent]
    Task<SaveCertificateOutcome> SaveAsync(string campaign, TicketEdit details, int openingEntries = 0);

    /// <summary>Applies an edit to the stored certificate, and signs it again if its content changes.</summary>
    /// <returns>
    /// The changed certificate. The status is <see cref="SaveCertificateStatus.OtherCampaign"/> if the certificate does
    /// not exist in this campaign, and <see cref="SaveCertificateStatus.Revoked"/> if it can no longer be changed.
    /// </returns>
    [Alias("change"), Idempotent]
    Task<SaveCertificateOutcome> ChangeAsync(string campaign, TicketEdit edit);

    /// <summary>Moves the certificate to another session for its holder, unless it is used or blocked.</summary>
    /// <returns><see cref="SaveCertificateStatus.Changed"/> in those cases, and if it is in neither.</returns>
    [Alias("change-date"), Idempotent]
    Task<SaveCertificateOutcome> ChangeDateAsync(string campaign, Guid formerSession, Guid newSession);

    /// <summary>Makes readers fetch the certificate again, because its sign-up answers have changed.</summary>
    [Alias("republish"), Idempotent]
    Task RepublishAsync(string campaign);

    /// <summary>Tops up or renews the certificate, or takes that back. Its existing QR codes stay valid.</summary>
    [Alias("change-pass"), Idempotent]
    Task<PassStatus> ChangePassAsync(string campaign, PassCommand command);

    /// <summary>
    /// Creates the certificate for a walk-in and requests its email. A retry completes an interrupted attempt. An
    /// existing certificate is never changed.
    /// </summary>
    [Alias("issue-walk-in"), Idempotent]
    Task<IssueWalkInStatus> IssueWalkInAsync(IssueWalkIn command);

    /// <summary>Creates the certificate that continues a ticket. An existing certificate is never changed.</summary>
    /// <remarks>The former one is already revoked, so a call-off is no reason to reject it.</remarks>
    /// <param name="replacement">Its values. It has yet to be signed.</param>
    [Alias("create-replacement"), Idempotent]
    Task<SaveCertificateOutcome> CreateReplacementAsync(CertificateInfo replacement);

    /// <summary>Takes back an import's change, unless the certificate was decided about since.</summary>
    [Alias("restore"), Idempotent]
    Task<SaveCertificateStatus> RestoreAsync(CertificateInfo former);

    /// <summary>Revokes this certificate permanently. It is one step of revoking or replacing a ticket.</summary>
    /// <param name="unless">This grain checks only the cases that do not concern replacements.</param>
    [Alias("revoke"), Idempotent]
    Task<RevokeStatus> RevokeAsync(string campaign, RevokeUnless unless = RevokeUnless.None);

    /// <summary>
    /// Removes the data, the metadata, the note and the QR code for good. The certificate can then only be revoked.
    /// Does nothing if it does not exist in this campaign.
    /// </summary>
    [Alias("erase"), Idempotent]
    Task EraseAsync(string campaign, bool revoke);

    /// <summary>
    /// Removes the buyer's name and address, even from a revoked certificate. It stays in its booking.
    /// </summary>
    [Alias("erase-buyer"), Idempotent]
    Task EraseBuyerAsync(string campaign);

    /// <summary>Revokes and erases the certificate, releases its barcodes, and takes it out of the lists.</summary>
    /// <param name="onlyIfUntouched">Whether it must still be as an import has left it, and have no entries.</param>
    /// <returns>Whether it is deleted now. One that was erased on request stays, to keep imports from adding it.</returns>
    [Alias("delete"), Idempotent]
    Task<bool> DeleteAsync(string campaign, bool onlyIfUntouched);
}
