namespace Actors.Api.Tallying.Attendees;

/// <summary>Tells staff what would go wrong at the door, while they can still correct it.</summary>
internal sealed class ReadinessService(
    IGrainFactory grains,
    ReadinessStore store,
    DismissalStore dismissals,
    IEnumerable<IReadinessSource> sources,
    PollCache cache,
    CampaignActions actions,
    TimeProvider time
)
{
    public async Task<ReadinessReport> CheckAsync(
        Caller caller,
        string slug,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var report = await FindAllAsync(caller, slug, language, cancellationToken);
        var dismissed = await cache.ReadAsync(
            caller,
            (slug, report),
            cancel => ReviewDismissalsAsync(caller, slug, report, language, cancel),
            cancellationToken
        );
        return report with
        {
            Findings = [.. report.Findings.Where(finding => !dismissed.Contains(finding.Id))],
            Dismissed = [.. report.Findings.Where(finding => dismissed.Contains(finding.Id))],
        };
    }

    /// <summary>Returns the tickets of a finding. A finding that has been resolved has none.</summary>
    public async Task<TicketSelection> SelectAsync(Caller caller, string slug, string findingId)
    {
        var report = await FindAllAsync(caller, slug, Language.English, CancellationToken.None);
        return report.Find(findingId)?.Tickets ?? TicketSelection.Of([]);
    }

    /// <summary>Hides a finding from all staff until its facts change.</summary>
    /// <exception cref="ProblemException">The facts are no longer those that the caller saw.</exception>
    public Task DismissFindingAsync(Caller caller, string slug, Dismissal dismissal) =>
        actions.RunAsync(
            caller,
            TallyAudit.DismissFinding,
            slug,
            Needs.Write | Needs.Exists | Needs.Editable,
            $"{slug} {dismissal.FindingId}",
            async _ =>
            {
                if (!await IsCurrentAsync(WithoutCache(caller), slug, dismissal, CancellationToken.None))
                {
                    // Let the console show the new facts at its next refresh.
                    cache.Invalidate(caller);
                    throw new ProblemException(TallyProblems.FindingChanged);
                }

                return await dismissals.SaveAsync(slug, dismissal, CancellationToken.None);
            }
        );

    public Task RestoreFindingAsync(Caller caller, string slug, string findingId) =>
        actions.RunAsync(
            caller,
            TallyAudit.RestoreFinding,
            slug,
            Needs.Write | Needs.Exists | Needs.Editable,
            $"{slug} {findingId}",
            async _ =>
            {
                var stored = await dismissals.ListAsync(slug, CancellationToken.None);
                return stored.FirstOrDefault(dismissal => dismissal.FindingId == findingId) is { } found
                    ? await dismissals.DeleteAsync(slug, found, CancellationToken.None)
                    : 0;
            }
        );

    /// <summary>Only consoles get cached results, which can be a minute old.</summary>
    private static Caller WithoutCache(Caller caller) => caller with { IsConsole = false };

    private static bool Matches(Dismissal dismissal, ReadinessReport report, Language language) =>
        report.Find(dismissal.FindingId) is { } finding
        && FindingFingerprint.Create(finding, language) == dismissal.Fingerprint;

    /// <summary>
    /// Returns the IDs of the dismissed findings. It deletes the dismissals whose facts have changed, so that a fault
    /// that was resolved is reported if it returns.
    /// </summary>
    private async Task<HashSet<string>> ReviewDismissalsAsync(
        Caller caller,
        string slug,
        ReadinessReport report,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (var dismissal in await dismissals.ListAsync(slug, cancellationToken))
        {
            // The dismissal may be in another language, or newer than this process's cache.
            var isCurrent =
                Matches(dismissal, report, language)
                || await IsCurrentAsync(caller, slug, dismissal, cancellationToken)
                || await IsCurrentAsync(WithoutCache(caller), slug, dismissal, cancellationToken);
            if (isCurrent)
            {
                ids.Add(dismissal.FindingId);
            }
            else
            {
                await dismissals.DeleteAsync(slug, dismissal, cancellationToken);
            }
        }

        return ids;
    }

    private async Task<bool> IsCurrentAsync(
        Caller caller,
        string slug,
        Dismissal dismissal,
        CancellationToken cancellationToken
    )
    {
        var language = FindingFingerprint.GetLanguage(dismissal.Fingerprint);
        return Matches(dismissal, await FindAllAsync(caller, slug, language, cancellationToken), language);
    }

    private async Task<ReadinessReport> FindAllAsync(
        Caller caller,
        string slug,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var campaign = access.Campaign;
        var history = await grains.GetEntryRulesGrain(slug).GetAsync();
        var rules = history.GetCurrent();
        var now = time.GetUtcNow();
        var isInUse = campaign.Lifecycle is null or { Stage: CampaignStage.Open, IsArchived: false };
        if (!isInUse || new EventCalendar(rules).Span.Until <= now)
        {
            return new(rules, Tickets: 0, []);
        }

        var version = await store.GetVersionAsync(slug, cancellationToken);
        var classes = await cache.ReadAsync(
            caller,
            (slug, version),
            ReadinessContext.CacheLifetime,
            cancel => store.ListClassesAsync(slug, now, cancel),
            cancellationToken
        );
        return await cache.ReadAsync(
            caller,
            (slug, version, history.Revision, language.Code),
            PollLifetimes.GetLifetime(classes.Count, ReadinessContext.CacheLifetime),
            cancel => RunAsync(new(caller, campaign, new(history, classes, now), version, language), cancel),
            cancellationToken
        );
    }

    private async Task<ReadinessReport> RunAsync(ReadinessContext context, CancellationToken cancellationToken)
    {
        var findings = new List<ReadinessFinding>();
        foreach (var source in sources)
        {
            findings.AddRange(await source.CheckAsync(context, cancellationToken));
        }

        return new(
            EntryRulesService.WithCapacity(context.Forecast.Rules, context.Campaign),
            context.Forecast.Tickets.Sum(tickets => tickets.Count),
            findings
        );
    }
}
