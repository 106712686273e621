namespace Actors.Api.Tallying;

/// <summary>What the staff and programs do with campaigns, certificates and readers.</summary>
internal sealed class TallyService(
    IGrainFactory grains,
    CertificateLinks links,
    CampaignStore campaigns,
    PollCache cache,
    AuditTrail audit
)
{
    /// <summary>Before every position, but not 0, which a grain takes for the last 24 hours.</summary>
    private const long FromTheBeginning = 1;

    public async Task<ListPage<CampaignLine>> ListCampaignsAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.TallyRead);
        return (await campaigns.ListAsync(cancellationToken)).Page(
            query,
            line => $"{line.Name} {line.Slug}",
            ("name", line => line.Name),
            ("createdAt", line => line.CreatedAt)
        );
    }

    /// <summary>Makes a campaign whose slug follows from its name, unless that slug is taken.</summary>
    public Task<CampaignInfo> CreateCampaignAsync(Caller caller, SaveCampaign campaign) =>
        audit.DoAsync(
            caller,
            Scopes.TallyAdmin,
            about: "",
            async () =>
            {
                var slug = Texts.SlugOf(campaign.Name);
                return await GrainOf(slug).GetAsync() is null
                    ? await StoreAsync(slug, campaign)
                    : throw new ProblemException(TallyProblems.CampaignExists);
            },
            static made => made.Slug
        );

    /// <summary>Makes a campaign with a signing key, or changes its name and settings.</summary>
    public Task<CampaignInfo> SaveCampaignAsync(Caller caller, string slug, SaveCampaign campaign) =>
        audit.DoAsync(caller, Scopes.TallyAdmin, slug, () => StoreAsync(slug, campaign));

    public async Task<CampaignInfo> GetCampaignAsync(Caller caller, string slug)
    {
        caller.Needs(Scopes.TallyRead);
        return await FindCampaignAsync(slug);
    }

    /// <summary>The public keys of a campaign, which anybody may have.</summary>
    public async Task<ImmutableArray<SigningKeyInfo>> GetKeysAsync(string slug) => (await FindCampaignAsync(slug)).Keys;

    /// <summary>Makes a new signing key; what older ones signed stays valid.</summary>
    public Task<CampaignInfo> RotateKeyAsync(Caller caller, string slug) =>
        audit.DoAsync(
            caller,
            Scopes.TallyAdmin,
            slug,
            async () =>
                await GrainOf(slug).RotateKeyAsync() switch
                {
                    { Status: RotateKeyStatus.Rotated, Campaign: { } campaign } => campaign,
                    { Status: RotateKeyStatus.TooManyKeys } => throw new ProblemException(TallyProblems.TooManyKeys),
                    _ => throw new ProblemException(TallyProblems.CampaignUnknown),
                },
            static campaign => campaign.Keys[^1].KeyId
        );

    /// <summary>The log in order of reception.</summary>
    /// <param name="after">A position, or 0 for the beginning.</param>
    public async Task<EventPage> ReadEventsAsync(Caller caller, string slug, long after, int limit)
    {
        caller.Needs(Scopes.TallyRead);
        var page = await GrainOf(slug).ReadEventsAsync(Math.Max(FromTheBeginning, after), limit)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        await audit.AddAccessAsync(caller, slug);
        return page;
    }

    /// <summary>Certificates that were let in twice, in the order in which that became known.</summary>
    public async Task<ConflictPage> ReadConflictsAsync(Caller caller, string slug, long after, int limit)
    {
        caller.Needs(Scopes.TallyRead);
        var page = await GrainOf(slug).ReadConflictsAsync(after, limit)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        await audit.AddAccessAsync(caller, slug);
        return page;
    }

    /// <summary>Marks a conflict as dealt with, for all readers.</summary>
    public Task<ConflictInfo> ResolveConflictAsync(Caller caller, string slug, string eventId) =>
        audit.DoAsync(caller, Scopes.TallyWrite, eventId, async () =>
        {
            var conflict = await GrainOf(slug).ResolveConflictAsync(IdOf(eventId, TallyProblems.ConflictUnknown));
            cache.Invalidate(caller);
            return conflict ?? throw new ProblemException(TallyProblems.ConflictUnknown);
        });

    public async Task<CampaignStatistics> GetStatisticsAsync(Caller caller, string slug)
    {
        caller.Needs(Scopes.TallyRead);
        return await GrainOf(slug).GetStatisticsAsync() ?? throw new ProblemException(TallyProblems.CampaignUnknown);
    }

    /// <summary>Makes a certificate, or replaces it.</summary>
    public Task<(Guid Id, CertificateLink Link)> SaveCertificateAsync(
        Caller caller,
        string campaign,
        string uuid,
        CertificateBody certificate
    ) => audit.DoCountedAsync(caller, Scopes.TallyWrite, campaign, uuid, async () =>
        {
            GrainOf(campaign);
            ProblemException.ThrowIfInvalid(certificate);
            var id = IdOf(uuid, TallyProblems.CertificateUnknown);
            var outcome = await grains.GetCertificateGrain(id).SaveAsync(certificate.ToCommand(campaign));
            cache.Invalidate(caller);
            return TallyProblems.Of(outcome.Status) is { } problem
                ? throw new ProblemException(problem)
                : (id, await links.OfAsync(caller, campaign, id));
        });

    /// <summary>A certificate; its links only for those who may make some.</summary>
    public async Task<(CertificateInfo Certificate, CertificateLink? Link)> GetCertificateAsync(
        Caller caller,
        string campaign,
        string uuid
    )
    {
        var mayWrite = caller.HasScope(Scopes.TallyWrite);
        if (!mayWrite)
        {
            caller.Needs(Scopes.TallyRead);
        }

        var id = IdOf(uuid, TallyProblems.CertificateUnknown);
        if (await grains.GetCertificateGrain(id).GetAsync() is not { } certificate || certificate.Campaign != campaign)
        {
            throw new ProblemException(TallyProblems.CertificateUnknown);
        }

        await audit.AddAccessAsync(caller, campaign, $"{id}");
        return (certificate, mayWrite ? await links.OfAsync(caller, campaign, id) : null);
    }

    /// <summary>Revokes a certificate for good.</summary>
    public Task<(CertificateInfo Certificate, CertificateLink? Link)> RevokeAsync(
        Caller caller,
        string campaign,
        string uuid
    ) => audit.DoAsync(caller, Scopes.TallyWrite, uuid, async () =>
        {
            var id = IdOf(uuid, TallyProblems.CertificateUnknown);
            var certificate = await grains.GetCertificateGrain(id).RevokeAsync(campaign)
                ?? throw new ProblemException(TallyProblems.CertificateUnknown);
            cache.Invalidate(caller);
            return (certificate, (CertificateLink?)await links.OfAsync(caller, campaign, id));
        });

    /// <summary>Saves the certificates of a file.</summary>
    public Task<BatchReport> ImportAsync(
        Caller caller,
        string slug,
        IAsyncEnumerable<BatchRow> rows,
        CancellationToken cancellationToken
    ) =>
        audit.DoAsync(
            caller,
            Scopes.TallyWrite,
            slug,
            async () =>
            {
                await FindCampaignAsync(slug);
                return await new BatchImport(grains, links, caller).RunAsync(rows, cancellationToken);
            },
            static report => $"{report.Saved} saved, {report.RefusedCount} refused"
        );

    /// <summary>Makes a reader, or replaces it. Its uuid is its key, so that the log has its public id.</summary>
    public Task<Guid> SaveReaderAsync(Caller caller, string campaign, string uuid, ReaderBody reader)
    {
        GrainOf(campaign);
        var id = IdOf(uuid, TallyProblems.ReaderUnknown);
        return audit.DoAsync(caller, Scopes.TallyWrite, $"reader {ReaderRules.PublicId(id)}", async () =>
        {
            var status = await grains
                .GetReaderGrain(id)
                .SaveAsync(reader.ToReader(campaign, $"Reader {id.ToString()[..8]}"));
            return TallyProblems.Of(status) is { } problem ? throw new ProblemException(problem) : id;
        });
    }

    public async Task<ReaderInfo> GetReaderAsync(Caller caller, string campaign, string uuid)
    {
        caller.Needs(Scopes.TallyWrite);
        return await FindReaderAsync(campaign, uuid) ?? throw new ProblemException(TallyProblems.ReaderUnknown);
    }

    /// <summary>The reader of this link, or null; whoever has the link may know.</summary>
    public async Task<ReaderInfo?> FindReaderAsync(string campaign, string uuid) =>
        Uuids.TryParse(uuid, out var id)
        && await grains.GetReaderGrain(id).GetAsync() is { } reader
        && reader.Campaign == campaign
            ? reader
            : null;

    private async Task<CampaignInfo> StoreAsync(string slug, SaveCampaign campaign)
    {
        if (!Texts.IsSlug(slug))
        {
            throw new ProblemException(new() { ["slug"] = ["1 to 64 characters of a-z, 0-9, - and _."] });
        }

        ProblemException.ThrowIfInvalid(campaign);
        var doors = new DoorSettings(
            CheckNames(campaign.Gates, "gates", "portes"),
            CheckNames(campaign.ReadableMetadata, "fields", "champs"),
            campaign.OfflineRoster
        );
        var grain = grains.GetCampaignGrain(slug);
        await grain.SaveAsync(campaign.Name);
        if (campaign.Capacity is { } capacity)
        {
            await grain.SetCapacityAsync(capacity == 0 ? null : capacity);
        }

        return (await grain.ConfigureAsync(doors))!;
    }

    private static string[]? CheckNames(string[]? names, string english, string french) =>
        names is null
        || (
            names.Length <= SaveCampaign.MaxNames
            && Array.TrueForAll(names, name => Texts.IsName(name) && name.Length <= 100)
        )
            ? names?.Distinct().ToArray()
            : throw new ProblemException(
                Problem.Invalid,
                $"Give at most {SaveCampaign.MaxNames} {english}, each of 1 to 100 characters in one line."
            )
            {
                French = $"Indiquez au plus {SaveCampaign.MaxNames} {french}, de 1 à 100 caractères sur une ligne.",
            };

    private static Guid IdOf(string uuid, Problem unknown) =>
        Uuids.TryParse(uuid, out var id) ? id : throw new ProblemException(unknown);

    /// <exception cref="ProblemException">No campaign can be called so.</exception>
    private ICampaignGrain GrainOf(string slug) =>
        Texts.IsSlug(slug) ? grains.GetCampaignGrain(slug) : throw new ProblemException(TallyProblems.CampaignUnknown);

    private async Task<CampaignInfo> FindCampaignAsync(string slug) =>
        await GrainOf(slug).GetAsync() ?? throw new ProblemException(TallyProblems.CampaignUnknown);
}
