namespace Actors.Tallying;

/// <summary>
/// Lets staff replace or transfer an attendee's certificate, or undo a scan. The key is the certificate's UUID.
/// </summary>
/// <remarks>
/// These operations take several steps and can change several certificates. If a crash interrupts an operation, the
/// grain resumes it automatically.
/// </remarks>
[Alias("actors.tallying.attendee")]
public interface ITicketReplacementGrain : IGrainWithStringKey
{
    /// <summary>
    /// Revokes the certificate and creates a replacement with the same values, except for the barcodes. The
    /// entries and exits are moved to the replacement. For a long history, that continues after the call returns.
    /// </summary>
    /// <returns>
    /// The replacement's UUID, which is the same for every call, or null if the certificate does not exist in this
    /// campaign, has been erased, is for a session or an event that was called off, was revoked by a transfer that
    /// a restore has lost, or is a permit's and revoked.
    /// </returns>
    [Alias("replace"), Idempotent]
    Task<Guid?> ReplaceAsync(string campaign);

    /// <summary>Like <see cref="ReplaceAsync"/>, but the replacement is for another person.</summary>
    /// <param name="newHolder">
    /// What to set on the ticket once the former holder's personal data is removed. The replacement gets only the
    /// barcodes that the edit lists, and takes them from this certificate if it has them.
    /// It leaves its booking if that is a sign-up, or would address it to a former holder.
    /// </param>
    /// <param name="holderId">The ID of a former holder who gets the ticket back, or null for a new holder.</param>
    /// <returns>
    /// The replacement, also for a retry. The status is <see cref="SaveCertificateStatus.Revoked"/> if the certificate
    /// was revoked, or has a replacement with other content.
    /// </returns>
    [Alias("transfer"), Idempotent]
    Task<SaveCertificateOutcome> TransferAsync(string campaign, TicketEdit newHolder, Guid? holderId = null);

    /// <summary>Finishes an interrupted operation now, instead of within a minute.</summary>
    /// <returns>False if there was none.</returns>
    [Alias("resume"), Idempotent]
    Task<bool> ResumeAsync();

    /// <summary>Revokes the certificate and all its replacements, including one that is still being created.</summary>
    [Alias("revoke"), Idempotent]
    Task<RevokeStatus> RevokeAsync(string campaign, RevokeUnless unless);

    /// <summary>Undoes a check-in or check-out.</summary>
    /// <remarks>
    /// If the scan has been copied to a replacement certificate, the copy is undone too.
    /// </remarks>
    /// <param name="undoId">A random ID for the undo event. It is the idempotency key.</param>
    /// <param name="scan">The stored scan to undo.</param>
    [Alias("undo"), Idempotent]
    Task UndoAsync(Guid undoId, Scan scan);

    /// <summary>
    /// If the certificate has been replaced, moves its entries and exits to the replacement. It is called when an offline
    /// scan of a revoked certificate is uploaded.
    /// </summary>
    [Alias("move-passages"), Idempotent, OneWay]
    Task MovePassagesAsync(string campaign);
}
