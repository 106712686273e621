namespace Actors.Tallying;

// This part erases the certificate's personal data.
internal sealed partial class CertificateGrain
{
    public async Task EraseAsync(string campaign, bool revoke)
    {
        // Another activation may have created or changed the certificate.
        _cached = await store.FindAsync(Id);
        if (_cached.Content is not { } certificate || certificate.Campaign != campaign)
        {
            return;
        }

        if (!certificate.Erased)
        {
            // A ticket that merely lapsed releases its barcodes, so that its holder can renew with the same card.
            var isRevoked = certificate.Revoked || revoke;

            // With a new version, a reader prefers the empty data to that of the old QR code.
            await StoreIfChangedAsync(
                certificate with
                {
                    Data = [],
                    Metadata = [],
                    QrText = "",
                    Note = null,
                    Version = GetNextVersion(),
                    Barcodes = isRevoked ? certificate.Barcodes : null,
                    Revoked = isRevoked,
                    Erased = true,
                }
            );
        }

        if (revoke)
        {
            await RevokeAsync(campaign);
        }
    }
}
