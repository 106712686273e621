namespace Actors.Tallying;

/// <summary>Commands for a certificate that were added after version 0.1.0.</summary>
/// <remarks>
/// Adding them to <see cref="ICertificateGrain"/> would raise that interface's version. Orleans would then stop routing
/// scans to older silos during a rolling upgrade.
/// </remarks>
[Alias("actors.tallying.certificate-admin"), Orleans.CodeGeneration.Version(1)]
public interface ICertificateAdminGrain : IGrainWithStringKey
{
    /// <summary>Changes the ticket type, the block, the note or the barcodes. The QR code stays the same.</summary>
    /// <returns>
    /// The changed certificate. The status is <see cref="SaveCertificateStatus.OtherCampaign"/> if the certificate does
    /// not exist in this campaign, and <see cref="SaveCertificateStatus.Revoked"/> if it can no longer be changed.
    /// </returns>
    [Alias("change"), Idempotent]
    Task<SaveCertificateOutcome> ChangeAsync(string campaign, TicketChange change);

    /// <summary>
    /// Creates the certificate for a walk-in and requests its email. A retry completes an interrupted attempt. An
    /// existing certificate is never changed.
    /// </summary>
    [Alias("issue-walk-in"), Idempotent]
    Task<IssueWalkInStatus> IssueWalkInAsync(IssueWalkIn command);

    /// <summary>
    /// Removes the data, the metadata, the note and the QR code for good. The certificate can then only be revoked.
    /// Does nothing if it does not exist in this campaign.
    /// </summary>
    [Alias("erase"), Idempotent]
    Task EraseAsync(string campaign, bool revoke);

    /// <summary>Migrates the scans that version 0.1.0 stored for this certificate, and corrects their counts.</summary>
    [Alias("migrate"), Idempotent]
    Task MigrateScansAsync();
}
