namespace Actors.Api.Tallying.Attendees;

/// <summary>Tells staff what would go wrong at the door, while they can still correct it.</summary>
internal sealed class ReadinessService(
    IGrainFactory grains,
    ReadinessStore store,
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

    /// <summary>Returns the tickets of a finding. A finding that has been resolved has none.</summary>
    public async Task<TicketSelection> SelectAsync(Caller caller, string slug, string findingId)
    {
        var report = await CheckAsync(caller, slug, Language.English, CancellationToken.None);
        return report.Findings.FirstOrDefault(finding => finding.Id == findingId)?.Tickets ?? TicketSelection.Of([]);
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
