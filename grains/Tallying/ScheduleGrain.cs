namespace Actors.Tallying;

/// <inheritdoc cref="IScheduleGrain"/>
[CampaignPlacement]
[GrainType("eventschedule")]
internal sealed class ScheduleGrain(EventSessionStore store, CertificateSecrets secrets, EntryRulesCache rules)
    : Grain,
        IScheduleGrain
{
    private string Slug => this.GetId();

    public async Task<ScheduleOutcome> AddAsync(ImmutableArray<TimeWindow> times, int? places)
    {
        if (SessionRules.Validate(times, places) is { } problem)
        {
            return new(problem, []);
        }

        if (await secrets.FindAsync(Slug) is null || (await rules.GetAsync(Slug)).IsClosed)
        {
            return new(ScheduleStatus.CampaignClosed, []);
        }

        var existing = await store.ListByTimesAsync(Slug, times, CancellationToken.None);
        var added = times
            .Except(existing.Select(session => new TimeWindow(session.Start, session.End)))
            .Select(window => new EventSession(Guid.NewGuid(), window.From, window.Until, places))
            .ToList();
        if (await store.CountAsync(Slug, CancellationToken.None) + added.Count > EventSession.MaxPerCampaign)
        {
            return new(ScheduleStatus.TooMany, []);
        }

        await store.AddAsync(Slug, added, CancellationToken.None);
        var span = new SessionSpan(await store.FindSpanAsync(Slug, CancellationToken.None));
        await GrainFactory.GetEntryRulesGrain(Slug).ChangeAsync(new EntryRulesChange(Sessions: span));
        GrainFactory.GetReaderDirectoryGrain(Slug).NotifyConfigurationAsync().Ignore();

        // A duplicate activation may have added some of these times first, with other IDs.
        return new(ScheduleStatus.Saved, await store.ListByTimesAsync(Slug, times, CancellationToken.None));
    }
}
