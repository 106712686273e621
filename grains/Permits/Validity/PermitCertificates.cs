using Actors.Tallying;

namespace Actors.Permits;

/// <summary>Saves and revokes the Tallying certificates (signed QR codes) of valid permits.</summary>
internal sealed class PermitCertificates(
    CertificateEraser certificates,
    WorkCalendar calendar,
    Tickets tickets,
    TicketStore ticketStore,
    TimeProvider time
)
{
    /// <summary>The metadata key under which a permit's certificate names its dossier.</summary>
    public const string MetadataKey = PermitTickets.DossierKey;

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

    /// <summary>A scanner knows only a first and a last day, so a certificate must not span a gap.</summary>
    public static PermitTerm? FindPeriod(Permit permit, DateOnly today) =>
        permit.ListTerms().JoinAdjacent().FindCurrent(today);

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
                await EraseAsync(other);
            }
        }

        return status;
    }

    /// <summary>
    /// Revokes the certificates of a withdrawn or refused permit, and returns them. They keep their data, so that a
    /// scan still names the permit. The dossier remembers only one withdrawal, so those of the last one are erased.
    /// </summary>
    public async Task<ImmutableArray<DossierCertificate>> WithdrawAsync(StoredDossier stored)
    {
        var current = stored.ListCertificates();
        foreach (var certificate in current)
        {
            await tickets.RevokeAsync(certificate.Campaign, certificate.Id);
        }

        await EraseAsync(stored.RevokedCertificates);
        return current;
    }

    /// <summary>Revokes and erases every certificate that has the holder's data.</summary>
    public Task EraseAllAsync(StoredDossier stored) =>
        EraseAsync(stored.ListCertificates().AddRange(stored.RevokedCertificates));

    public async Task EraseAsync(ImmutableArray<DossierCertificate> ended)
    {
        foreach (var certificate in ended)
        {
            await EraseAsync(certificate);
        }
    }

    private async Task<SaveCertificateStatus> SaveAsync(DossierCertificate certificate, Permit permit)
    {
        // The date is part of a signed data format, so it is not localised. The scanner and the attendee list find the
        // holder's name by its keys.
        ImmutableArray<TextPair> data =
        [
            new(PermitTickets.NumberKey, $"{permit.Number}"),
            new(PermitTickets.FirstNameKey, PermitRules.MaskName(permit.FirstName)),
            new(PermitTickets.LastNameKey, PermitRules.MaskName(permit.LastName)),
            new(PermitTickets.BirthDateKey, $"{permit.BirthDate:dd/MM/yyyy}"),
        ];
        var fields = new TicketFields(permit.BirthDate is null ? data[..^1] : data, [new(MetadataKey, permit.Key)]);
        var period = FindPeriod(permit, calendar.GetLocalDate(time.GetUtcNow()));
        var validity = new OwnValidity(
            period?.Starts is { } starts ? calendar.GetStartOfDay(starts) : null,
            PermitTerm.HideNoEnd(period?.Ends) is { } ends ? calendar.GetStartOfDay(ends.AddDays(1)) : null
        );
        var edit = new TicketEdit(Fields: fields, Validity: validity, SessionId: Guid.Empty, Origin: EditOrigin.Permit);
        var status = await SaveToCurrentAsync(certificate, edit);
        if (status is SaveCertificateStatus.Revoked)
        {
            // The dossier is about to forget this ticket. It could then neither withdraw it from another holder, nor
            // follow a replacement with which staff revive it.
            await EraseAsync(certificate);
        }

        return status;
    }

    /// <summary>Creates the ticket or updates its current certificate, also if staff replace that meanwhile.</summary>
    private async Task<SaveCertificateStatus> SaveToCurrentAsync(DossierCertificate certificate, TicketEdit edit)
    {
        var id = certificate.Id;
        while (true)
        {
            var status = (await tickets.IssueAsync(certificate.Campaign, new NewTicket(id, edit))).Status;
            if (status is not SaveCertificateStatus.Revoked)
            {
                return status;
            }

            // A permit's details must not reach a person to whom its ticket was transferred.
            var ticket = await tickets.FindCurrentAsync(certificate.Campaign, certificate.Id, CancellationToken.None);
            if (ticket is not { WasTransferred: false } || ticket.Current.Id == id)
            {
                return status;
            }

            id = ticket.Current.Id;
        }
    }

    /// <summary>
    /// Revokes a certificate with any replacements that staff have made, and removes their data. The dossier then
    /// forgets the certificate, so a later erasure could not find it.
    /// </summary>
    private async Task EraseAsync(DossierCertificate certificate)
    {
        await tickets.RevokeAsync(certificate.Campaign, certificate.Id);
        var issued = await ticketStore.ListCertificatesAsync(certificate.Id, CancellationToken.None);
        foreach (var own in issued.Where(other => other.HolderId == certificate.Id))
        {
            await certificates.EraseAsync(certificate.Campaign, own.Id, revoke: true, CancellationToken.None);
        }
    }
}
