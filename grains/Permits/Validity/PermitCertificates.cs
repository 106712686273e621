using Actors.Tallying;

namespace Actors.Permits;

/// <summary>Saves and revokes the Tallying certificates (signed QR codes) of valid permits.</summary>
internal sealed class PermitCertificates(
    CertificateEraser certificates,
    WorkCalendar calendar,
    Tickets tickets,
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
        var fields = new TicketFields(permit.BirthDate is null ? data[..^1] : data, [new(MetadataKey, permit.Key)]);
        var validity = new OwnValidity(
            permit.Starts is { } starts ? calendar.GetStartOfDay(starts) : null,
            permit.Ends is { } ends ? calendar.GetStartOfDay(ends.AddDays(1)) : null
        );
        var ticket = new NewTicket(certificate.Id, new(Fields: fields, Validity: validity));
        var status = (await tickets.IssueAsync(certificate.Campaign, ticket)).Status;
        if (status is SaveCertificateStatus.Revoked)
        {
            // The dossier is about to forget this certificate, and could then no longer withdraw a replacement of it.
            await tickets.RevokeAsync(certificate.Campaign, certificate.Id);
        }

        return status;
    }

    /// <summary>
    /// Revokes a certificate with any replacements that staff have made, and removes its data. The dossier then forgets
    /// the certificate, so a later erasure could not find it.
    /// </summary>
    public async Task RevokeAsync(DossierCertificate certificate)
    {
        await tickets.RevokeAsync(certificate.Campaign, certificate.Id);
        await certificates.EraseAsync(certificate.Campaign, certificate.Id, revoke: true, CancellationToken.None);
    }
}
