namespace Actors.Api.Tallying.Sources;

/// <summary>Reads and changes a campaign's sign-up settings, for the console and the HTTP API.</summary>
internal sealed class SignUpSettingsService(
    IGrainFactory grains,
    SignUpStore store,
    SignUpReadiness readiness,
    EventSites sites,
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    PollCache cache,
    AuditTrail audit
)
{
    /// <summary>Returns whether other computers cannot open the links of a site.</summary>
    public static bool IsLocal(string site) => !Uri.TryCreate(site, UriKind.Absolute, out var url) || url.IsLoopback;

    /// <summary>Returns the settings without counting the places.</summary>
    public async Task<SignUpSettings> GetSettingsAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        return (await ReadAsync(slug, cancellationToken)).Settings;
    }

    public async Task<SignUpOverview> GetAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        var page = await ReadAsync(slug, cancellationToken);
        return CreateOverview(caller, page, await grains.GetSignUpGrain(slug).GetPlacesAsync());
    }

    /// <summary>Returns null, without counting the places, unless the sign-up page is published.</summary>
    public async Task<SignUpOverview?> FindPublishedAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        var settings = await GetSettingsAsync(caller, slug, cancellationToken);
        return settings.IsPublished ? await GetAsync(caller, slug, cancellationToken) : null;
    }

    /// <summary>Returns what <see cref="SaveSignUpSettingsAsync"/> would do.</summary>
    public Task<SignUpChangePreview> PreviewAsync(
        Caller caller,
        string slug,
        SignUpSettingsBody body,
        Language language,
        CancellationToken cancellationToken
    ) => PreviewAsync(caller, slug, (_, rules) => body.Parse(rules), language, cancellationToken);

    public Task<SignUpChangePreview> PreviewUnpublishingAsync(
        Caller caller,
        string slug,
        Language language,
        CancellationToken cancellationToken
    ) => PreviewAsync(caller, slug, (saved, _) => saved with { IsPublished = false }, language, cancellationToken);

    public Task<SignUpOverview> SaveSignUpSettingsAsync(Caller caller, string slug, SignUpSettingsBody body) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Admin, slug, slug, () =>
            SaveAsync(caller, slug, (_, rules) => body.Parse(rules))
        );

    public Task<SignUpOverview> UnpublishSignUpAsync(Caller caller, string slug) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Admin, slug, slug, () =>
            SaveAsync(caller, slug, (saved, _) => saved with { IsPublished = false })
        );

    public Task<SignUpOverview> AllowAttendanceCertificatesAsync(Caller caller, string slug, bool isAllowed) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Admin, slug, slug, () =>
            SaveAsync(caller, slug, (saved, _) => saved with { AllowsCertificates = isAllowed })
        );

    private async Task<SignUpChangePreview> PreviewAsync(
        Caller caller,
        string slug,
        Func<SignUpSettings, EntryRules, SignUpSettings> edit,
        Language language,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Admin, slug);
        var change = await PrepareAsync(caller, slug, edit, cancellationToken);
        var grain = grains.GetSignUpGrain(slug);
        var before = CreateOverview(caller, change.Before, await grain.PreviewAsync(change.Before.Settings));
        var after = CreateOverview(caller, change.After, await grain.PreviewAsync(change.After.Settings));
        var signUps = await store.ListAsync(slug, [], new ListQuery(Limit: 1), cancellationToken);
        var findings = await readiness.CheckAsync(
            change.After,
            change.Rules,
            change.Capacity,
            language,
            cancellationToken
        );
        return new(
            after.Places,
            new SignUpChangeTexts(before, after, change.Rules, language).List(hasSignUps: signUps.Total > 0),
            [.. findings.Select(finding => $"{finding.Message} {finding.Reason}")]
        );
    }

    private async Task<SignUpOverview> SaveAsync(
        Caller caller,
        string slug,
        Func<SignUpSettings, EntryRules, SignUpSettings> edit
    )
    {
        var page = (await PrepareAsync(caller, slug, edit, CancellationToken.None)).After;
        var grain = grains.GetSignUpGrain(slug);
        var status = await grain.SaveSettingsAsync(page.Settings, page.Site);
        cache.Invalidate(caller);
        return status switch
        {
            SaveSignUpStatus.Saved => CreateOverview(caller, page, await grain.GetPlacesAsync()),
            SaveSignUpStatus.CampaignClosed => throw new ProblemException(TallyProblems.CampaignAnonymised),
            _ => throw ProblemException.ForField(ProblemException.WholeBody, Problem.Invalid.Title),
        };
    }

    private async Task<SettingsChange> PrepareAsync(
        Caller caller,
        string slug,
        Func<SignUpSettings, EntryRules, SignUpSettings> edit,
        CancellationToken cancellationToken
    )
    {
        var campaign = await grains.GetCampaignOrThrowAsync(slug);
        CampaignChecks.EnsureOpen(campaign.Lifecycle);
        var rules = (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();
        var before = await ReadAsync(slug, cancellationToken);
        var settings = edit(before.Settings, rules);
        var publishes = settings.IsPublished && !before.Settings.IsPublished;
        if (publishes)
        {
            CampaignChecks.EnsureEditable(campaign.Lifecycle);
            if (mailServer.Current.Host is null)
            {
                throw new ProblemException(CodeService.NoMailServer);
            }
        }

        // A later change by a script that calls an internal address must not break the links in emails.
        var site =
            publishes || IsLocal(before.Site) ? await sites.ChooseAsync(caller, slug, TallyScopes.Admin) : before.Site;
        if (publishes && site.Length == 0)
        {
            throw new ProblemException(EventSites.NoPublicAddress);
        }

        return new(before, before with { Settings = settings, Site = site }, rules, campaign.Capacity);
    }

    private async Task<SignUpEvent> ReadAsync(string slug, CancellationToken cancellationToken)
    {
        var campaign = await grains.GetCampaignOrThrowAsync(slug);
        return await store.FindEventAsync(slug, cancellationToken)
            ?? new(slug, campaign.Name, new SignUpSettings(), Site: "", IsActive: true, Details: null);
    }

    private SignUpOverview CreateOverview(Caller caller, SignUpEvent page, SignUpPlaces places)
    {
        var site = page.Site.Length > 0 ? page.GetSite(organisations.Current) : caller.BaseUrl;
        return new(site + SignUpLinks.GetPagePath(page.Slug), places.Phase, page.Settings, places.Total, places.Types);
    }

    private sealed record SettingsChange(SignUpEvent Before, SignUpEvent After, EntryRules Rules, int? Capacity);
}
