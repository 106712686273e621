using Actors.Privacy;

namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the operations on dossiers and their permits.</summary>
internal sealed class PermitService(
    IGrainFactory grains,
    DossierQueries dossiers,
    PermitStore permits,
    CertificateLinks links,
    Tickets tickets,
    DossierLinkProvider linkProvider,
    ErasureStore erasures,
    AttendeeErasures attendeeErasures,
    StaffActions actions
)
{
    /// <summary>Creates or updates a dossier. An identical or outdated version is ignored.</summary>
    public Task<(SaveDossierStatus Status, bool IsNew)> SaveDossierAsync(Caller caller, Dossier dossier) =>
        actions.RunCountedAsync(
            caller,
            PermitAudit.SaveDossier,
            PermitScopes.Write,
            collection: "",
            PermitAuditSubjects.Dossier(dossier.Key),
            async () =>
            {
                var grain = grains.GetDossierGrain(dossier.Key);
                var previous = await grain.GetAsync();
                var status = await grain.SaveAsync(dossier, isBulk: false);
                return (status, previous is null && status is SaveDossierStatus.Saved);
            }
        );

    /// <summary>Saves one dossier of an import. <see cref="ImportAsync"/> writes one audit entry for all.</summary>
    public async Task<SaveDossierStatus> SaveImportedDossierAsync(Caller caller, Dossier dossier)
    {
        actions.Authorize(caller, PermitScopes.Write);
        ActorContext.SetOperation(ParentOperation.Import);
        return await grains.GetDossierGrain(dossier.Key).SaveAsync(dossier, isBulk: true);
    }

    /// <summary>Runs an import of dossiers and records its counts in the audit log.</summary>
    public Task<ImportReport> ImportAsync(Caller caller, Func<Task<ImportReport>> import) =>
        actions.RunAsync(caller, PermitAudit.ImportDossiers, PermitScopes.Write, about: "", import, static report =>
            AuditWords.SavedAndRefused(report.Saved, report.RefusedCount)
        );

    /// <summary>Returns a dossier and its alerts.</summary>
    public async Task<DossierInfo> GetDossierAsync(Caller caller, string key)
    {
        var access = actions.Authorize(caller, PermitScopes.Read);
        var grain = await GetDossierGrainAsync(key);
        var dossier = await grain.GetAsync() ?? throw new ProblemException(PermitProblems.DossierUnknown);
        await access.RecordReadAsync(PermitAudit.ViewDossiers, subject: PermitAuditSubjects.Dossier(key));
        return dossier.Certificate is { } issued
            ? dossier with
            {
                Certificate = issued with { Id = await GetCurrentCodeAsync(issued.Campaign, issued.Id) },
            }
            : dossier;
    }

    /// <summary>Deletes a dossier, its alerts and its permit, and requests the erasure of its copies.</summary>
    public Task<bool> DeleteDossierAsync(Caller caller, string key) =>
        actions.RunAsync(
            caller,
            PermitAudit.DeleteDossier,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(key),
            async () =>
            {
                var grain = await GetDossierGrainAsync(key);
                var dossier = await grain.GetAsync();
                if (!await grain.DeleteAsync())
                {
                    throw new ProblemException(PermitProblems.DossierUnknown);
                }

                await erasures.RequestAsync(
                    DossierErasureKinds.Deletion,
                    dossier?.Record.Key ?? key,
                    CancellationToken.None
                );
                if (dossier?.Certificate is { } certificate)
                {
                    await attendeeErasures.RequestAsync(certificate.Campaign, certificate.Id, CancellationToken.None);
                }

                return true;
            }
        );

    /// <summary>Returns a page of the dossiers that have missing or invalid data.</summary>
    public async Task<ListPage<FaultyDossier>> SearchFaultyAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, PermitScopes.Read).RecordReadAsync(PermitAudit.ViewDossiers);
        var page = await dossiers.SearchFaultyAsync(query, cancellationToken);
        var dossierLinks = await linkProvider.GetAsync(cancellationToken);
        return page.Select(dossier => dossier with { Url = dossierLinks.GetUrl(dossier.Key) });
    }

    /// <summary>Issues a permit as a signed QR code that a campaign's readers can verify.</summary>
    public Task<(Guid Id, CertificateLink Link, bool IsNew)> IssueAsync(Caller caller, string key, string campaign) =>
        actions.RunAsync(
            caller,
            PermitAudit.IssueQrCode,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(key),
            async () =>
            {
                actions.Authorize(caller, TallyScopes.Write);
                if (!TextRules.IsSlug(campaign))
                {
                    throw new ProblemException(PermitProblems.CampaignUnknown);
                }

                var grain = await GetDossierGrainAsync(key);
                var previous = await grain.GetAsync();
                var outcome = await grain.IssueCertificateAsync(campaign);
                var ticketId = outcome.Status switch
                {
                    IssueStatus.UnknownDossier => throw new ProblemException(PermitProblems.DossierUnknown),
                    IssueStatus.UnknownCampaign => throw new ProblemException(PermitProblems.CampaignUnknown),
                    IssueStatus.ArchivedCampaign => throw new ProblemException(TallyProblems.CampaignArchived),
                    IssueStatus.NotValid => throw new ProblemException(PermitProblems.NoValidPermit),
                    _ => outcome.Certificate!.Id,
                };
                var id = await GetCurrentCodeAsync(campaign, ticketId);
                return (id, await links.CreateAsync(caller, campaign, id), ticketId != previous?.Certificate?.Id);
            }
        );

    /// <summary>Returns a page of the log of validity checks, newest first.</summary>
    public async ValueTask<ImmutableArray<PermitLookupRow>> ListChecksAsync(
        Caller caller,
        long? number,
        long? before,
        int limit,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, PermitScopes.Admin).RecordReadAsync(PermitAudit.ListChecks);
        return await permits.ListLookupsAsync(number, before, limit, cancellationToken);
    }

    private async Task<IDossierGrain> GetDossierGrainAsync(string key) =>
        DossierReader.IsValidKey(key)
            ? grains.GetDossierGrain(await dossiers.FindMergedKeyAsync(key, CancellationToken.None) ?? key)
            : throw new ProblemException(PermitProblems.DossierUnknown);

    /// <summary>Returns the certificate that the permit's holder has now. Staff may have replaced the first.</summary>
    private async Task<Guid> GetCurrentCodeAsync(string campaign, Guid ticketId) =>
        await tickets.FindCurrentAsync(campaign, ticketId, CancellationToken.None) is { WasTransferred: false } ticket
            ? ticket.Current.Id
            : ticketId;
}
