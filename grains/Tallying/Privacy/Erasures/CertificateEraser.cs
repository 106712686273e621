namespace Actors.Tallying.Privacy;

/// <summary>Erases the personal data of one certificate, and its copies in the tallying tables.</summary>
/// <remarks>
/// The UUID, the terms, the scans and a revoked ticket's barcode hashes remain, so that doors recognise it and counts
/// stay right. A batch of <see cref="AttendanceIndex"/> that is already running can write the name to the attendee list
/// again. It is gone for good once <see cref="AttendanceIndex.TryCatchUpAsync"/> has returned true.
/// </remarks>
public sealed class CertificateEraser(
    IGrainFactory grains,
    Tickets tickets,
    CertificateCopyStore copies,
    OutboxStore outbox
)
{
    /// <summary>
    /// Erases a certificate, but not its replacements. It is idempotent, and does nothing to a certificate of another
    /// campaign.
    /// </summary>
    /// <param name="revoke">
    /// False keeps the ticket valid. Phones then learn of the erasure within a minute instead of at once. After
    /// erasing many certificates, call <see cref="DataGenerations.AdvanceAsync"/>.
    /// </param>
    public async Task EraseAsync(string campaign, Guid certificate, bool revoke, CancellationToken cancellationToken)
    {
        await tickets.EraseAsync(campaign, certificate, revoke).WaitAsync(cancellationToken);
        await EraseCopiesAsync(campaign, certificate, cancellationToken);
    }

    /// <summary>Erases a certificate for retention, unless it has changed since, for example by a renewal.</summary>
    /// <param name="revision">The revision that retention found to be due.</param>
    public async Task AnonymiseAsync(
        string campaign,
        Guid certificate,
        long revision,
        CancellationToken cancellationToken
    )
    {
        var current = await grains.GetCertificateGrain(certificate).GetAsync().WaitAsync(cancellationToken);
        if (current is null || current.Revision > revision)
        {
            return;
        }

        // Start with the copies. After a crash, retention does not return to a certificate that is already erased.
        await EraseCopiesAsync(campaign, certificate, cancellationToken);
        await EraseAsync(campaign, certificate, revoke: false, cancellationToken);
    }

    /// <summary>Erases only the certificate's emails and its copies in lists.</summary>
    internal async Task EraseCopiesAsync(string campaign, Guid certificate, CancellationToken cancellationToken)
    {
        await outbox.EraseAsync(campaign, certificate, cancellationToken);
        await copies.EraseAsync(campaign, certificate, cancellationToken);
    }
}
