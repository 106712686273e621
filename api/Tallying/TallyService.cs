namespace Actors.Api.Tallying;

/// <summary>Operations on campaigns, certificates and readers, shared by the console and the HTTP API.</summary>
internal sealed class TallyService(
    IGrainFactory grains,
    CertificateSecrets secrets,
    CertificateLinks links,
    CampaignStore campaigns,
    HolderStore holders,
    CampaignLifecycleStore lifecycles,
    PollCache cache,
    AuditTrail audit
)
{
    /// <param name="archived">Whether to list the archived campaigns instead of the others.</param>
    public async Task<ListPage<CampaignLine>> ListCampaignsAsync(
        Caller caller,
        ListQuery query,
        bool archived,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScopeForAnyCampaign(TallyScopes.Read);
        var all = await campaigns.ListAsync(cancellationToken);
        var readable = all.Where(line => line.IsArchived == archived && caller.HasScope(TallyScopes.Read, line.Slug));
        return readable.Page(
            query,
            line => $"{line.Name} {line.Slug}",
            ("name", line => line.Name),
            ("createdAt", line => line.CreatedAt)
        );
    }

    /// <summary>Creates a campaign with a slug derived from its name. Fails if the slug is in use.</summary>
    /// <param name="checksOutNightly">Whether the main zone checks everybody out every night.</param>
    public Task<CampaignInfo> CreateCampaignAsync(
        Caller caller,
        SaveCampaign campaign,
        bool checksOutNightly = false
    ) =>
        audit.DoAsync(
            caller,
            TallyScopes.Admin,
            about: "",
            async () =>
            {
                var slug = TextRules.ToSlug(campaign.Name);
                ThrowIfInvalidSlug(slug);
                var change = ToChange(campaign);
                var details = await ParseEventDetailsAsync(slug, campaign);
                var created = await grains.GetCampaignGrain(slug).CreateAsync(Guid.NewGuid(), change)
                    ?? throw new ProblemException(TallyProblems.CampaignExists);
                Zone[]? zones = checksOutNightly
                    ? [new(Zone.MainId, DayEnds: RulePresets.NightlyCheckOut, CheckOut: true)]
                    : null;
                await UpdateEntryRulesAsync(slug, details, campaign.Capacity, zones);
                cache.Invalidate(caller);
                return created;
            },
            static created => created.Slug
        );

    /// <summary>Creates a campaign with a signing key, or updates its name and settings.</summary>
    public Task<CampaignInfo> SaveCampaignAsync(Caller caller, string slug, SaveCampaign campaign) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Admin, slug, slug, async () =>
        {
            // A limited scope can name a campaign that does not exist, for example in the setting Oidc:Roles.
            if (!caller.HasScope(TallyScopes.Admin) && await GetCampaignGrain(slug).GetAsync() is null)
            {
                caller.EnsureScope(TallyScopes.Admin);
            }

            var saved = await StoreAsync(slug, campaign);
            cache.Invalidate(caller);
            return saved;
        });

    /// <summary>Sets what the campaign's readers may see, and leaves its name and other settings unchanged.</summary>
    public Task<CampaignInfo> RestrictReadersAsync(
        Caller caller,
        string slug,
        string[] readableMetadata,
        bool offlineRoster
    ) =>
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Admin,
            slug,
            slug,
            async () =>
            {
                await grains.EnsureCampaignIsOpenAsync(slug);
                var fields = ValidateFieldNames(readableMetadata);
                return await GetCampaignGrain(slug).ConfigureAsync(new DoorSettings(Gates: null, fields, offlineRoster))
                    ?? throw new ProblemException(TallyProblems.CampaignUnknown);
            },
            action: nameof(SaveCampaignAsync)
        );

    public async Task<CampaignInfo> GetCampaignAsync(Caller caller, string slug)
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        return await GetCampaignOrThrowAsync(slug);
    }

    /// <summary>Returns a campaign's public keys. No authorisation is required.</summary>
    public async Task<ImmutableArray<SigningKeyInfo>> GetKeysAsync(string slug) =>
        (await GetCampaignOrThrowAsync(slug)).Keys;

    /// <summary>Creates a new signing key. Certificates signed with older keys remain valid.</summary>
    public Task<CampaignInfo> RotateKeyAsync(Caller caller, string slug) =>
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Admin,
            slug,
            slug,
            async () =>
                await GetCampaignGrain(slug).RotateKeyAsync() switch
                {
                    { Status: RotateKeyStatus.Rotated, Campaign: { } campaign } => campaign,
                    { Status: RotateKeyStatus.TooManyKeys } => throw new ProblemException(
                        TallyProblems.TooManySigningKeys
                    ),
                    _ => throw new ProblemException(TallyProblems.CampaignUnknown),
                },
            static campaign => campaign.Keys[^1].KeyId
        );

    /// <summary>Reads a page of the campaign's scan log, in the order received.</summary>
    /// <param name="after">The log position after which to read, or 0 for the beginning.</param>
    public async Task<EventPage> ReadEventsAsync(Caller caller, string slug, long after, int limit)
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        var page = await GetCampaignGrain(slug).ReadEventsAsync(Math.Max(SyncRequest.LogStartCursor, after), limit)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        await audit.AddAccessAsync(caller, slug);
        return page;
    }

    /// <summary>Reads a page of conflicts, in the order detected.</summary>
    public async Task<ConflictPage> ReadConflictsAsync(Caller caller, string slug, long after, int limit)
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        var page = await GetCampaignGrain(slug).ReadConflictsAsync(after, limit)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        await audit.AddAccessAsync(caller, slug);
        return page;
    }

    /// <summary>Marks a conflict as resolved for all readers.</summary>
    public Task<ConflictInfo> ResolveConflictAsync(Caller caller, string slug, string eventId) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Write, slug, eventId, async () =>
        {
            await grains.EnsureCampaignIsOpenAsync(slug);
            var conflict = await GetCampaignGrain(slug)
                .ResolveConflictAsync(ParseUuid(eventId, TallyProblems.ConflictUnknown));
            cache.Invalidate(caller);
            return conflict ?? throw new ProblemException(TallyProblems.ConflictUnknown);
        });

    public async Task<CampaignStatistics> GetStatisticsAsync(Caller caller, string slug)
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        return await GetCampaignGrain(slug).GetStatisticsAsync()
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
    }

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
        audit.DoCountedAsync(
            caller.ForCampaign(TallyScopes.Write, campaign),
            TallyScopes.Write,
            campaign,
            uuid,
            async () =>
            {
                ThrowIfInvalidSlug(campaign);
                ProblemException.ThrowIfInvalid(certificate);
                var id = ParseUuid(uuid, TallyProblems.CertificateUnknown);
                await grains.EnsureCampaignIsEditableAsync(campaign);
                var command = await certificate.ToCommandAsync(campaign, secrets, expected);
                var outcome = await grains.GetCertificateGrain(id).SaveAsync(command);
                cache.Invalidate(caller);
                if (TallyProblems.FromOutcome(outcome) is { } problem)
                {
                    throw new ProblemException(problem);
                }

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
        if (!mayWrite)
        {
            caller.EnsureScope(TallyScopes.Read, campaign);
        }

        var id = ParseUuid(uuid, TallyProblems.CertificateUnknown);
        if (await grains.GetCertificateGrain(id).GetAsync() is not { } certificate || certificate.Campaign != campaign)
        {
            throw new ProblemException(TallyProblems.CertificateUnknown);
        }

        await audit.AddAccessAsync(caller, campaign, $"{id}");
        return (certificate, mayWrite ? await links.CreateAsync(caller, campaign, id) : null);
    }

    /// <summary>Revokes a certificate permanently, with any replacement that its holder has.</summary>
    public Task<(CertificateInfo Certificate, CertificateLink? Link)> RevokeAsync(
        Caller caller,
        string campaign,
        string uuid
    ) => audit.DoForCampaignAsync(caller, TallyScopes.Write, campaign, uuid, async () =>
        {
            var id = ParseUuid(uuid, TallyProblems.CertificateUnknown);
            await grains.EnsureCampaignIsOpenAsync(campaign);
            var certificate = await grains.GetCertificateGrain(id).RevokeAsync(campaign)
                ?? throw new ProblemException(TallyProblems.CertificateUnknown);
            await holders.EnsureNotTransferredAsync(id);

            // The caller, such as a shop that refunds the ticket, may not know that staff have replaced it.
            await grains.GetAttendeeGrain(id).RevokeAsync(campaign);
            cache.Invalidate(caller);
            return (certificate, (CertificateLink?)await links.CreateAsync(caller, campaign, id));
        });

    /// <summary>Saves a batch of certificates.</summary>
    /// <param name="idempotencyKey">The Idempotency-Key header, or an empty string.</param>
    public Task<BatchReport> ImportAsync(
        Caller caller,
        string slug,
        IAsyncEnumerable<BatchRow> rows,
        string idempotencyKey,
        Language language,
        CancellationToken cancellationToken
    ) =>
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Write,
            slug,
            slug,
            async () =>
            {
                var campaign = await GetCampaignOrThrowAsync(slug);
                CampaignChecks.EnsureEditable(campaign.Lifecycle);
                if (idempotencyKey.Length > 0)
                {
                    var secret = await secrets.FindAsync(slug)
                        ?? throw new ProblemException(TallyProblems.CampaignUnknown);
                    rows = rows.Select(row => BatchRowIds.Derive(row, idempotencyKey, secret));
                }

                var import = new BatchImport(grains, secrets, links, caller, language);
                var report = await RunBatchAsync(import, rows, cancellationToken);
                var hint = import.HasSavedGuessableBarcodes ? BarcodeHints.GetHint(campaign, language) : null;
                return report with { BarcodeHint = hint };
            },
            static report => $"{report.Saved} saved, {report.RefusedCount} refused"
        );

    /// <exception cref="ProblemException">An outage interrupted the batch. The problem says what was saved.</exception>
    private static async Task<BatchReport> RunBatchAsync(
        BatchImport import,
        IAsyncEnumerable<BatchRow> rows,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await import.RunAsync(rows, cancellationToken);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            var saved = import.SavedRowCount;
            var detail = Translatable(
                "An outage interrupted the batch. Rows saved: at least {saved}. Sending it again creates no duplicates "
                    + "if every row has a UUID, or if both requests have the same Idempotency-Key header.",
                saved
            );
            throw new ProblemException(Problem.Unavailable, detail, ("saved", saved)) { Cause = exception };
        }
    }

    /// <summary>
    /// Creates or updates a reader. The audit log records the reader's public ID, because its UUID is a credential.
    /// </summary>
    public Task<Guid> SaveReaderAsync(Caller caller, string campaign, string uuid, ReaderBody reader)
    {
        ThrowIfInvalidSlug(campaign);
        var id = ParseUuid(uuid, TallyProblems.ReaderUnknown);
        var about = $"reader {ReaderRules.GetPublicId(id)}";
        return audit.DoForCampaignAsync(caller, TallyScopes.Write, campaign, about, async () =>
        {
            await grains.EnsureCampaignIsEditableAsync(campaign);
            var grain = grains.GetReaderGrain(id);
            var zone = await grains.ValidateReaderZoneAsync(campaign, reader.Zone);
            var status = await grain.SaveAsync(reader.ToReader(campaign, $"Reader {id.ToString()[..8]}", zone));
            if (TallyProblems.FromStatus(status) is { } problem)
            {
                throw new ProblemException(problem);
            }

            return id;
        });
    }

    public async Task<ReaderInfo> GetReaderAsync(Caller caller, string campaign, string uuid)
    {
        caller.EnsureScope(TallyScopes.Write, campaign);
        return await FindReaderAsync(campaign, uuid) ?? throw new ProblemException(TallyProblems.ReaderUnknown);
    }

    /// <summary>
    /// Returns a reader, or null if it is not found. No scope is checked, because knowing the reader's UUID is the
    /// authorisation.
    /// </summary>
    public async Task<ReaderInfo?> FindReaderAsync(string campaign, string uuid)
    {
        if (!Uuids.TryParse(uuid, out var id))
        {
            return null;
        }

        var reader = await grains.GetReaderGrain(id).GetAsync();
        return reader?.Campaign == campaign ? reader : null;
    }

    private async Task<CampaignInfo> StoreAsync(string slug, SaveCampaign campaign)
    {
        if (!TextRules.IsSlug(slug))
        {
            var error = Translatable("Use 1 to 64 characters from a-z, 0-9, - and _.");
            throw new ProblemException(new Dictionary<string, LocalizableText[]> { ["slug"] = [error] });
        }

        // The lifecycle is read from its table, because it outlives a deleted campaign.
        CampaignChecks.EnsureEditable(await lifecycles.GetAsync(slug, CancellationToken.None));
        var change = ToChange(campaign);
        var details = await ParseEventDetailsAsync(slug, campaign);
        var saved = await grains.GetCampaignGrain(slug).ApplyAsync(change);
        await UpdateEntryRulesAsync(slug, details, campaign.Capacity);
        return saved;
    }

    /// <summary>Returns the new time zone, dates and place, or null if the request changes none of them.</summary>
    private async Task<EventDetails?> ParseEventDetailsAsync(string slug, SaveCampaign campaign)
    {
        if (campaign is { TimeZone: null, StartDate: null, EndDate: null, Place: null })
        {
            return null;
        }

        var history = await grains.GetEntryRulesGrain(slug).GetAsync();
        return EntryRulesParser.ParseEventDetails(campaign, history.GetCurrent().Event);
    }

    /// <summary>Saves the settings that belong to the entry rules. The campaign's capacity is the main zone's.</summary>
    private async Task UpdateEntryRulesAsync(string slug, EventDetails? details, int? capacity, Zone[]? zones = null)
    {
        if (details is null && capacity is null && zones is null)
        {
            return;
        }

        var change = new EntryRulesChange(zones, Event: details, MainCapacity: capacity);
        var outcome = await grains.GetEntryRulesGrain(slug).ChangeAsync(change);
        if (EntryRulesProblems.FromStatus(outcome.Status) is { } problem)
        {
            throw new ProblemException(problem);
        }
    }

    private static CampaignChange ToChange(SaveCampaign campaign)
    {
        ProblemException.ThrowIfInvalid(campaign);
        var doors = new DoorSettings(
            ValidateNames(
                campaign.Gates,
                Translatable(
                    "Enter at most {max} gates, each on one line of 1 to 100 characters.",
                    SaveCampaign.MaxGatesOrMetadataKeys
                )
            ),
            ValidateFieldNames(campaign.ReadableMetadata),
            campaign.OfflineRoster,
            campaign.OfflineGuessableBarcodes
        );
        return new CampaignChange(campaign.Name, campaign.Capacity, doors);
    }

    private static string[]? ValidateNames(string[]? names, LocalizableText error)
    {
        if (names is null)
        {
            return null;
        }

        if (names.Length > SaveCampaign.MaxGatesOrMetadataKeys || !Array.TrueForAll(names, IsValid))
        {
            throw new ProblemException(Problem.Invalid, error);
        }

        return [.. names.Distinct()];

        static bool IsValid(string name) => TextRules.IsValidName(name) && name.Length <= 100;
    }

    private static string[]? ValidateFieldNames(string[]? names) =>
        ValidateNames(
            names,
            Translatable(
                "Enter at most {max} fields, each on one line of 1 to 100 characters.",
                SaveCampaign.MaxGatesOrMetadataKeys
            )
        );

    private static Guid ParseUuid(string uuid, Problem notFound) =>
        Uuids.TryParse(uuid, out var id) ? id : throw new ProblemException(notFound);

    private static void ThrowIfInvalidSlug(string slug)
    {
        if (!TextRules.IsSlug(slug))
        {
            throw new ProblemException(TallyProblems.CampaignUnknown);
        }
    }

    /// <exception cref="ProblemException">The slug is not valid.</exception>
    private ICampaignGrain GetCampaignGrain(string slug)
    {
        ThrowIfInvalidSlug(slug);
        return grains.GetCampaignGrain(slug);
    }

    private async Task<CampaignInfo> GetCampaignOrThrowAsync(string slug) =>
        await GetCampaignGrain(slug).GetAsync() ?? throw new ProblemException(TallyProblems.CampaignUnknown);
}
