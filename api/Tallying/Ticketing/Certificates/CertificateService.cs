namespace Actors.Api.Tallying.Ticketing;

/// <summary>Saves, reads and revokes certificates, for the console and the HTTP API.</summary>
internal sealed class CertificateService(
    IGrainFactory grains,
    CertificateSecrets secrets,
    CertificateLinks links,
    Tickets tickets,
    CampaignActions actions
)
{
    /// <summary>Creates or updates a certificate.</summary>
    /// <param name="expected">
    /// The content that the user started editing. The save fails if the stored content differs. Pass null to skip this
    /// check.
    /// </param>
    public Task<(CertificateInfo Certificate, CertificateLink Link)> SaveCertificateAsync(
        Caller caller,
        string campaign,
        string uuid,
        CertificateBody certificate,
        CertificateContent? expected = null
    ) =>
        actions.RunCountedAsync(
            caller,
            TallyAudit.SaveCertificate,
            campaign,
            Needs.Write | Needs.LateCheck,
            // An API client's save can be either.
            caller.IsConsole
                ? TallyAuditWords.SavedTicket(uuid, isNew: expected is null)
                : uuid,
            async access =>
            {
                RouteValues.ThrowIfInvalidSlug(campaign);
                ProblemException.ThrowIfInvalid(certificate);
                var id = RouteValues.ParseUuid(uuid, TallyProblems.CertificateUnknown);
                await access.RequireAsync(Needs.Editable);
                var edit = await certificate.ToEditAsync(campaign, secrets, expected);
                var outcome = expected is null
                    ? await tickets.IssueAsync(campaign, new NewTicket(id, edit))
                    : await tickets.ChangeAsync(campaign, id, edit);
                TallyProblems.ThrowIfRejected(outcome);
                return (outcome.Certificate!, await links.CreateAsync(caller, campaign, id));
            }
        );

    /// <summary>
    /// Returns a certificate. Its QR code URL and short code are included only if the caller has the write scope.
    /// </summary>
    public async Task<(CertificateInfo Certificate, CertificateLink? Link)> GetCertificateAsync(
        Caller caller,
        string campaign,
        string uuid
    )
    {
        var mayWrite = caller.HasScope(TallyScopes.Write, campaign);
        var access = await actions.AuthorizeAsync(caller, campaign, mayWrite ? Needs.Write : Needs.Read);
        var id = RouteValues.ParseUuid(uuid, TallyProblems.CertificateUnknown);
        if (await grains.GetCertificateGrain(id).GetAsync() is not { } certificate || certificate.Campaign != campaign)
        {
            throw new ProblemException(TallyProblems.CertificateUnknown);
        }

        await access.RecordReadAsync(TallyAudit.GetCertificate, $"{id}");
        return (certificate, mayWrite ? await links.CreateAsync(caller, campaign, id) : null);
    }

    public async Task<bool> ExistsAsync(Caller caller, string campaign, string uuid)
    {
        await actions.AuthorizeAsync(caller, campaign, Needs.Write);
        return Uuids.TryParse(uuid, out var id)
            && (await grains.GetCertificateGrain(id).GetAsync())?.Campaign == campaign;
    }

    /// <summary>Revokes a certificate permanently, with any replacement that its holder has.</summary>
    public Task<(CertificateInfo Certificate, CertificateLink? Link)> RevokeAsync(
        Caller caller,
        string campaign,
        string uuid
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.RevokeCertificate,
            campaign,
            Needs.Write | Needs.LateCheck,
            uuid,
            async access =>
            {
                var id = RouteValues.ParseUuid(uuid, TallyProblems.CertificateUnknown);
                await access.RequireAsync(Needs.Open);
                var status = await tickets.RevokeAsync(campaign, id, RevokeUnless.Transferred);
                if (status is RevokeStatus.Transferred)
                {
                    throw new ProblemException(TallyProblems.CertificateTransferred);
                }

                if (
                    status is RevokeStatus.Unknown
                    || await grains.GetCertificateGrain(id).GetAsync() is not { } certificate
                )
                {
                    throw new ProblemException(TallyProblems.CertificateUnknown);
                }

                return (certificate, (CertificateLink?)await links.CreateAsync(caller, campaign, id));
            }
        );
}
