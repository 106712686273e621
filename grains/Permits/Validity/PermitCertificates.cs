using Actors.Tallying;

namespace Actors.Permits;

/// <summary>Saves and revokes the Tallying certificates (signed QR codes) of valid permits.</summary>
internal sealed class PermitCertificates(
    CertificateEraser certificates,
    WorkCalendar calendar,
    IGrainFactory grains,
    TimeProvider time
)
{
    /// <summary>The metadata key under which a permit's certificate names its dossier.</summary>
    public const string MetadataKey = "dossier";

    public Permit? GetValidPermit(StoredDossier stored) =>
        stored.Permit is { IsWithdrawn: false } permit
        && (permit.IsIntroduction || permit.Ends >= calendar.GetLocalDate(time.GetUtcNow()))
            ? permit
            : null;

    public async Task<SaveCertificateStatus> SaveAsync(DossierCertificate certificate, Permit permit)
    {
        // These keys and the date format are a signed data format, so they are not translated. The scanner and the
        // attendee list find the holder's name by its keys.
        ImmutableArray<TextPair> data =
        [
            new("Autorisation", $"{permit.Number}"),
            new("Prénom", PermitRules.MaskName(permit.FirstName)),
            new("Nom", PermitRules.MaskName(permit.LastName)),
            new("Naissance", $"{permit.BirthDate:dd/MM/yyyy}"),
        ];
        var command = new SaveCertificate(
            certificate.Campaign,
            permit.BirthDate is null ? data[..^1] : data,
            [new(MetadataKey, permit.Key)],
            permit.Starts is { } starts ? calendar.GetStartOfDay(starts) : null,
            permit.Ends is { } ends ? calendar.GetStartOfDay(ends.AddDays(1)) : null
        );
        CampaignHint.Set(certificate.Id, command.Campaign);
        var status = (await grains.GetCertificateGrain(certificate.Id).SaveAsync(command)).Status;
        if (status is SaveCertificateStatus.Revoked)
        {
            // The dossier is about to forget this certificate, and could then no longer withdraw a replacement of it.
            await grains.GetTicketReplacementGrain(certificate.Id).RevokeAsync(certificate.Campaign);
        }

        return status;
    }

    /// <summary>
    /// Revokes a certificate with any replacements that staff have made, and removes its data. The dossier then forgets
    /// the certificate, so a later erasure could not find it.
    /// </summary>
    public async Task RevokeAsync(DossierCertificate certificate)
    {
        await grains.GetTicketReplacementGrain(certificate.Id).RevokeAsync(certificate.Campaign);
        await certificates.EraseAsync(certificate.Campaign, certificate.Id, revoke: true, CancellationToken.None);
    }
}
