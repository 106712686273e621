namespace Actors.Api.Tallying.Sources;

/// <summary>Reads and changes a campaign's sign-up settings, for the console and the HTTP API.</summary>
internal sealed class SignUpSettingsService(
    IGrainFactory grains,
    SignUpStore store,
    SignUpPageStore signUpPages,
    EventSessionStore sessions,
    SignUpReadiness readiness,
    EventSites sites,
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>Returns whether other computers cannot open the links of a site.</summary>
    public static bool IsLocal(string site) => !Uri.TryCreate(site, UriKind.Absolute, out var url) || url.IsLoopback;

    /// <summary>Returns the settings without counting the places.</summary>
    public async Task<SignUpSettings> GetSettingsAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return (await ReadAsync(access.Campaign, cancellationToken)).Settings;
    }

    /// <summary>Returns whether the event's settings have ever been saved. Until then, they are the defaults.</summary>
    public async Task<bool> HasSettingsAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await signUpPages.FindEventAsync(slug, cancellationToken) is not null;
    }

    /// <param name="sessionId">The session whose places are counted, or null for the current or next one.</param>
    public async Task<SignUpOverview> GetAsync(
        Caller caller,
        string slug,
        Guid? sessionId,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var page = await ReadAsync(access.Campaign, cancellationToken);
        return await CountPlacesAsync(caller, page, sessionId, cancellationToken);
    }

    /// <summary>Returns null, without counting the places, unless the sign-up page is published.</summary>
    public async Task<SignUpOverview?> FindPublishedAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        var settings = await GetSettingsAsync(caller, slug, cancellationToken);
        return settings.IsPublished ? await GetAsync(caller, slug, sessionId: null, cancellationToken) : null;
    }

    /// <summary>Returns what <see cref="SaveSignUpSettingsAsync"/> would do.</summary>
    public Task<SignUpChangePreview> PreviewAsync(
        Caller caller,
        string slug,
        SignUpSettingsBody body,
        Language language,
        CancellationToken cancellationToken
    ) => PreviewAsync(caller, slug, body.Parse, language, cancellationToken);

    public Task<SignUpChangePreview> PreviewUnpublishingAsync(
        Caller caller,
        string slug,
        Language language,
        CancellationToken cancellationToken
    ) => PreviewAsync(caller, slug, (saved, _) => saved with { IsPublished = false }, language, cancellationToken);

    public Task<SignUpOverview> SaveSignUpSettingsAsync(Caller caller, string slug, SignUpSettingsBody body) =>
        actions.RunAsync(caller, TallyAudit.SaveSignUpSettings, slug, Needs.Admin | Needs.Exists | Needs.Open, access =>
            SaveAsync(access, body.Parse)
        );

    public Task<SignUpOverview> UnpublishSignUpAsync(Caller caller, string slug) =>
        actions.RunAsync(caller, TallyAudit.UnpublishSignUp, slug, Needs.Admin | Needs.Exists | Needs.Open, access =>
            SaveAsync(access, (saved, _) => saved with { IsPublished = false })
        );

    public Task<SignUpOverview> AllowAttendanceCertificatesAsync(Caller caller, string slug, bool isAllowed) =>
        actions.RunAsync(
            caller,
            TallyAudit.AllowAttendanceCertificates,
            slug,
            Needs.Admin | Needs.Exists | Needs.Open,
            access => SaveAsync(access, (saved, _) => saved with { AllowsCertificates = isAllowed })
        );

    public Task<SignUpOverview> RequireCertificateDatesAsync(Caller caller, string slug, int count) =>
        actions.RunAsync(
            caller,
            TallyAudit.RequireCertificateDates,
            slug,
            Needs.Admin | Needs.Exists | Needs.Open,
            access =>
                SaveAsync(access, (saved, _) =>
                    saved with
                    {
                        CertificateMinDates = SignUpSettingsBody.ParseCertificateMinDates(count),
                    }
                )
        );

    private async Task<SignUpChangePreview> PreviewAsync(
        Caller caller,
        string slug,
        Func<SignUpSettings, EntryRules, SignUpSettings> edit,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists | Needs.Open);
        var change = await PrepareAsync(access, edit, cancellationToken);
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
        CampaignAccess access,
        Func<SignUpSettings, EntryRules, SignUpSettings> edit
    )
    {
        var page = (await PrepareAsync(access, edit, CancellationToken.None)).After;
        var grain = grains.GetSignUpGrain(access.Slug);
        var status = await grain.SaveSettingsAsync(page.Settings, page.Site);
        return status switch
        {
            SaveSignUpStatus.Saved => await CountPlacesAsync(
                access.Caller,
                page,
                sessionId: null,
                CancellationToken.None
            ),
            SaveSignUpStatus.CampaignClosed => throw new ProblemException(TallyProblems.CampaignAnonymised),
            _ => throw ProblemException.ForField(ProblemException.WholeBody, Problem.Invalid.Title),
        };
    }

    private async Task<SettingsChange> PrepareAsync(
        CampaignAccess access,
        Func<SignUpSettings, EntryRules, SignUpSettings> edit,
        CancellationToken cancellationToken
    )
    {
        var slug = access.Slug;
        var rules = (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();
        var before = await ReadAsync(access.Campaign, cancellationToken);
        var settings = edit(before.Settings, rules);
        var publishes = settings.IsPublished && !before.Settings.IsPublished;
        if (publishes)
        {
            await access.RequireAsync(Needs.Editable);
            if (mailServer.Current.Host is null)
            {
                throw new ProblemException(TicketMailService.NoMailServer);
            }
        }

        // A later change by a script that calls an internal address must not break the links in emails.
        var site =
            publishes || IsLocal(before.Site)
                ? await sites.ChooseAsync(access.Caller, slug, TallyScopes.Admin)
                : before.Site;
        if (publishes && site.Length == 0)
        {
            throw new ProblemException(EventSites.NoPublicAddress);
        }

        return new(before, before with { Settings = settings, Site = site }, rules, access.Campaign.Capacity);
    }

    private async Task<SignUpEvent> ReadAsync(CampaignInfo campaign, CancellationToken cancellationToken) =>
        await signUpPages.FindEventAsync(campaign.Slug, cancellationToken)
        ?? new(campaign.Slug, campaign.Name, new(SendsReminder: true), Site: "", IsActive: true, Details: null);

    private async Task<SignUpOverview> CountPlacesAsync(
        Caller caller,
        SignUpEvent page,
        Guid? sessionId,
        CancellationToken cancellationToken
    )
    {
        var grain = grains.GetSignUpGrain(page.Slug);
        var overview = CreateOverview(caller, page, await grain.GetPlacesAsync());
        var session = sessionId is null
            ? (await sessions.ListNextAsync(page.Slug, time.GetUtcNow(), limit: 1, cancellationToken)).FirstOrDefault()
            : await sessions.FindAsync(page.Slug, sessionId, cancellationToken)
                ?? throw new ProblemException(Problem.NotFound);
        if (
            session is null
            || !(await grain.GetSessionPlacesAsync([session.Id])).TryGetValue(session.Id, out var places)
        )
        {
            return overview;
        }

        return overview with
        {
            Session = session,
            Places = places.Total,
            Types = places.Types,
        };
    }

    private SignUpOverview CreateOverview(Caller caller, SignUpEvent page, SignUpPlaces places)
    {
        var site = page.Site.Length > 0 ? page.GetSite(organisations.Current) : caller.BaseUrl;
        return new(
            site + SignUpPageRules.GetPagePath(page.Slug),
            places.Phase,
            page.Settings,
            places.Total,
            places.Types
        );
    }

    private sealed record SettingsChange(SignUpEvent Before, SignUpEvent After, EntryRules Rules, int? Capacity);
}
