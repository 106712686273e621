namespace Actors.Api.Tallying.Events;

/// <summary>Operations on campaigns and their scan logs, shared by the console and the HTTP API.</summary>
internal sealed class CampaignService(
    IGrainFactory grains,
    CampaignStore campaigns,
    CampaignLifecycleStore lifecycles,
    MailServerProvider mailServer,
    CampaignActions actions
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
        actions.AuthorizeForAnyCampaign(caller, Needs.Read);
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
    /// <param name="checksOutNightly">The choice for the main zone if it is not the default, or else null.</param>
    public Task<CampaignInfo> CreateCampaignAsync(
        Caller caller,
        SaveCampaign campaign,
        bool? checksOutNightly = null
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.CreateCampaign,
            slug: "",
            Needs.Admin | Needs.AllCampaigns | Needs.AnyState,
            async _ =>
            {
                var slug = TextRules.ToSlug(campaign.Name);
                RouteValues.ThrowIfInvalidSlug(slug);
                var change = ToChange(campaign);
                var details = await ParseEventDetailsAsync(slug, campaign);
                var created = await grains.GetCampaignGrain(slug).CreateAsync(Guid.NewGuid(), change)
                    ?? throw new ProblemException(TallyProblems.CampaignExists);
                Zone[]? zones = checksOutNightly is { } checkOut
                    ?
                    [
                        new(
                            Zone.MainId,
                            DayEnds: checkOut ? EventHours.SuggestDayEnd(details) : default,
                            CheckOut: checkOut,
                            IsCheckOutChosen: true
                        ),
                    ]
                    : null;
                await UpdateEntryRulesAsync(slug, details, campaign.Capacity, zones);
                return created;
            },
            static created => created.Slug
        );

    /// <summary>Creates a campaign with a signing key, or updates its name and settings.</summary>
    public Task<(CampaignInfo Campaign, bool IsNew)> SaveCampaignAsync(
        Caller caller,
        string slug,
        SaveCampaign campaign
    ) => actions.RunAsync(caller, TallyAudit.SaveCampaign, slug, Needs.Admin | Needs.LateCheck, async access =>
        {
            if (!TextRules.IsSlug(slug))
            {
                throw ProblemException.ForField("slug", Translatable("Use 1 to 64 characters from a-z, 0-9, - and _."));
            }

            // A limited scope can name a campaign that does not exist, for example in the setting Oidc:Roles.
            var isNew = await GetCampaignGrain(slug).GetAsync() is null;
            if (isNew)
            {
                await access.RequireAsync(Needs.Admin | Needs.AllCampaigns);
            }

            // The lifecycle is read from its table, because it outlives a deleted campaign.
            CampaignAccess.RequireState(Needs.Editable, await lifecycles.GetAsync(slug, CancellationToken.None));
            var saved = await StoreAsync(slug, campaign);
            return (saved, isNew);
        });

    /// <summary>Sets what the campaign's desk and readers may see, and leaves its other settings unchanged.</summary>
    public Task<CampaignInfo> RestrictReadersAsync(
        Caller caller,
        string slug,
        string[] readableMetadata,
        bool? offlineRoster
    ) => actions.RunAsync(caller, TallyAudit.SaveCampaign, slug, Needs.Admin | Needs.Open, async _ =>
        {
            var fields = ValidateFieldNames(readableMetadata);
            var doors = new DoorSettings(Gates: null, fields, offlineRoster, SharesMetadata: true);
            return await GetCampaignGrain(slug).ConfigureAsync(doors)
                ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        });

    public async Task<CampaignInfo> GetCampaignAsync(Caller caller, string slug)
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Stored);
        return access.Campaign;
    }

    /// <summary>Returns whether a campaign exists and is not being deleted. No authorisation is required.</summary>
    public async Task<bool> ExistsAsync(string slug) =>
        TextRules.IsSlug(slug)
        && await GetCampaignGrain(slug).GetAsync() is not (null or { Lifecycle.Stage: >= CampaignStage.Deleting });

    /// <summary>Returns a campaign's public keys. No authorisation is required.</summary>
    public async Task<ImmutableArray<SigningKeyInfo>> GetKeysAsync(string slug) =>
        (await GetCampaignGrain(slug).GetAsync())?.Keys ?? throw new ProblemException(TallyProblems.CampaignUnknown);

    /// <summary>Creates a new signing key. Certificates signed with older keys remain valid.</summary>
    public Task<CampaignInfo> RotateKeyAsync(Caller caller, string slug) =>
        actions.RunAsync(
            caller,
            TallyAudit.RotateKey,
            slug,
            Needs.Admin | Needs.Open,
            async _ =>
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
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var page = await GetCampaignGrain(slug).ReadEventsAsync(Math.Max(LogCursors.Start, after), limit)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        await access.RecordReadAsync(TallyAudit.ReadEvents);
        return page;
    }

    /// <summary>Reads a page of conflicts, in the order detected. It is empty only at the end of the list.</summary>
    /// <param name="isResolved">Whether to select the resolved conflicts or the open ones. Null selects both.</param>
    public async Task<ConflictPage> ReadConflictsAsync(
        Caller caller,
        string slug,
        bool? isResolved,
        long after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var page = new ConflictPage(after, More: true, []);

        // Even without a filter, a stored page is empty if undos have removed all its conflicts.
        while (page is { Conflicts.IsEmpty: true, More: true })
        {
            cancellationToken.ThrowIfCancellationRequested();
            var stored = await GetCampaignGrain(slug).ReadConflictsAsync(page.Cursor, limit)
                ?? throw new ProblemException(TallyProblems.CampaignUnknown);
            page = stored with { Conflicts = [.. stored.Conflicts.Where(IsSelected)] };
        }

        await access.RecordReadAsync(TallyAudit.ReadConflicts);
        return page;

        bool IsSelected(ConflictInfo conflict) => isResolved is null || isResolved == conflict.ResolvedAt.HasValue;
    }

    /// <summary>Marks a conflict as resolved for all readers.</summary>
    public Task<ConflictInfo> ResolveConflictAsync(Caller caller, string slug, string eventId) =>
        actions.RunAsync(caller, TallyAudit.ResolveConflict, slug, Needs.Write | Needs.Open, eventId, async _ =>
        {
            var conflict = await GetCampaignGrain(slug)
                .ResolveConflictAsync(RouteValues.ParseUuid(eventId, TallyProblems.ConflictUnknown));
            return conflict ?? throw new ProblemException(TallyProblems.ConflictUnknown);
        });

    public async Task<CampaignStatistics> GetStatisticsAsync(Caller caller, string slug)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        return await GetCampaignGrain(slug).GetStatisticsAsync()
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
    }

    private async Task<CampaignInfo> StoreAsync(string slug, SaveCampaign campaign)
    {
        var change = ToChange(campaign);
        var details = await ParseEventDetailsAsync(slug, campaign);
        var saved = await grains.GetCampaignGrain(slug).ApplyAsync(change);
        var notifies = campaign.Notify && details is not null && await MayConcernAttendeesAsync(slug, details);
        await UpdateEntryRulesAsync(slug, details, campaign.Capacity, notifies: notifies);
        return saved;
    }

    /// <summary>Without a mail server, a notice would wait for one, and arrive when it is no longer news.</summary>
    private async Task<bool> MayConcernAttendeesAsync(string slug, EventDetails details)
    {
        var known = (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent().Event;
        return mailServer.Current.Host is not null && known.IsChangedBy(details);
    }

    /// <summary>Returns the new details of the event, or null if the request changes none of them.</summary>
    private async Task<EventDetails?> ParseEventDetailsAsync(string slug, SaveCampaign campaign)
    {
        if (
            campaign
            is { TimeZone: null, StartDate: null, EndDate: null, Place: null }
                and { StartTime: null, EndTime: null, Description: null }
        )
        {
            return null;
        }

        var history = await grains.GetEntryRulesGrain(slug).GetAsync();
        var current = history.GetCurrent().Event;
        var details = EntryRulesParser.ParseEventDetails(campaign, current);

        // With sessions, stated dates are ignored, so that a client can repeat the request that created the event.
        return current.HasSessions && details.TimeZone != current.TimeZone
            ? throw new ProblemException(TallyProblems.HasSessions)
            : details;
    }

    /// <summary>Saves the settings that belong to the entry rules. The campaign's capacity is the main zone's.</summary>
    private async Task UpdateEntryRulesAsync(
        string slug,
        EventDetails? details,
        int? capacity,
        Zone[]? zones = null,
        bool notifies = false
    )
    {
        if (details is null && capacity is null && zones is null)
        {
            return;
        }

        var change = new EntryRulesChange(zones, Event: details, MainCapacity: capacity);
        var outcome = notifies
            ? await grains.GetEventMoveGrain(slug).ChangeAndNotifyAsync(change)
            : await grains.GetEntryRulesGrain(slug).ChangeAsync(change);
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
                "gates",
                campaign.Gates,
                Translatable(
                    "Enter at most {max} gates, each on one line of 1 to 100 characters.",
                    SaveCampaign.MaxGatesOrMetadataKeys
                )
            ),
            ValidateFieldNames(campaign.ReadableMetadata),
            campaign.OfflineRoster,
            campaign.OfflineGuessableBarcodes,
            campaign.SharesMetadata
        );
        return new CampaignChange(campaign.Name, campaign.Capacity, doors);
    }

    private static string[]? ValidateNames(string field, string[]? names, LocalizableText error)
    {
        if (names is null)
        {
            return null;
        }

        if (names.Length > SaveCampaign.MaxGatesOrMetadataKeys || !Array.TrueForAll(names, IsValid))
        {
            throw ProblemException.ForField(field, error);
        }

        return [.. names.Distinct()];

        static bool IsValid(string name) => TextRules.IsValidName(name) && name.Length <= 100;
    }

    private static string[]? ValidateFieldNames(string[]? names) =>
        ValidateNames(
            "readableMetadata",
            names,
            Translatable(
                "Enter at most {max} fields, each on one line of 1 to 100 characters.",
                SaveCampaign.MaxGatesOrMetadataKeys
            )
        );

    /// <exception cref="ProblemException">The slug is not valid.</exception>
    private ICampaignGrain GetCampaignGrain(string slug)
    {
        RouteValues.ThrowIfInvalidSlug(slug);
        return grains.GetCampaignGrain(slug);
    }
}
