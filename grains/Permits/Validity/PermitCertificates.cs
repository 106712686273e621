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

    /// <summary>Returns the permit unless it has been withdrawn or refused. It may have expired.</summary>
    /// <remarks>The record is the source, because a job deletes the stored copy of an expired permit.</remarks>
    public static Permit? FindGranted(StoredDossier stored) =>
        stored.WithdrawnAt is null && !ManualPermits.IsSampleKey(stored.Record.Key)
            ? PermitRules.CreatePermit(stored.Record)
            : null;

    public Permit? GetValidPermit(StoredDossier stored) =>
        FindGranted(stored) is { } permit
        && (permit.IsIntroduction || permit.Ends >= calendar.GetLocalDate(time.GetUtcNow()))
            ? permit
            : null;

    /// <summary>Returns when a gap begins and the certificate must move on to the next term, or null.</summary>
    public DateTimeOffset? FindNextChange(StoredDossier stored) =>
        stored is { Certificate: not null, Permit: { } permit }
        && FindPeriod(permit) is { } period
        && period.Ends < permit.Ends
            ? calendar.GetStartOfDay(period.Ends.AddDays(1))
            : null;

    /// <summary>Saves a permit's certificate. Those of merged permits follow it, or end if it has ended.</summary>
    public async Task<SaveCertificateStatus> SaveAsync(
        DossierCertificate certificate,
        ImmutableArray<DossierCertificate> merged,
        Permit permit
    )
    {
        var status = await SaveAsync(certificate, permit);
        foreach (var other in merged)
        {
            if (status is SaveCertificateStatus.Saved)
            {
                await SaveAsync(other, permit);
            }
            else
            {
                await RevokeAsync(other);
            }
        }

        return status;
    }

    public async Task RevokeAllAsync(StoredDossier stored)
    {
        foreach (var certificate in stored.MergedCertificates.Append(stored.Certificate).OfType<DossierCertificate>())
        {
            await RevokeAsync(certificate);
        }
    }

    /// <summary>A scanner knows only a first and a last day, so a certificate must not span a gap.</summary>
    private PermitTerm? FindPeriod(Permit permit) =>
        permit.ListTerms().JoinAdjacent().FindCurrent(calendar.GetLocalDate(time.GetUtcNow()));

    private async Task<SaveCertificateStatus> SaveAsync(DossierCertificate certificate, Permit permit)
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
        var period = FindPeriod(permit);
        var validity = new OwnValidity(
            period?.Starts is { } starts ? calendar.GetStartOfDay(starts) : null,
            period?.Ends is { } ends ? calendar.GetStartOfDay(ends.AddDays(1)) : null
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
    private async Task RevokeAsync(DossierCertificate certificate)
    {
        await tickets.RevokeAsync(certificate.Campaign, certificate.Id);
        await certificates.EraseAsync(certificate.Campaign, certificate.Id, revoke: true, CancellationToken.None);
    }
}
