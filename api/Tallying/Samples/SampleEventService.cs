namespace Actors.Api.Tallying;

/// <summary>Adds and removes the sample event, with which a newcomer can try the console. There is at most one.</summary>
/// <remarks>
/// A setting names the event before it is created. An interrupted creation therefore resumes with the same event, and
/// removing the sample can never delete a campaign that a user has created.
/// </remarks>
internal sealed class SampleEventService(
    IGrainFactory grains,
    SettingStore settings,
    CampaignLifecycleStore lifecycles,
    CampaignOverviewStore overviews,
    SampleEventContent content,
    SampleDoors doors,
    CertificateLinks links,
    PollCache cache,
    AuditTrail audit
)
{
    private const string SettingName = "sample-event";

    /// <summary>Returns the slug of the sample event, even if its creation was interrupted, or null.</summary>
    public async Task<string?> FindSlugAsync(CancellationToken cancellationToken) =>
        (await FindAsync(cancellationToken))?.Slug;

    /// <summary>Returns the sample event, or null if it is absent or incomplete.</summary>
    /// <param name="watchedSlug">The event that the caller is looking at. If it is the sample, its doors scan.</param>
    public async Task<SampleEventView?> GetViewAsync(
        Caller caller,
        string? watchedSlug,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Admin);
        var found = await cache.ReadAsync(caller, SettingName, FindAsync, cancellationToken);
        if (found is not { IsComplete: true } sample)
        {
            doors.Stop();
            return null;
        }

        var totals = await overviews.GetTotalsAsync(sample.Slug, cancellationToken);
        if (watchedSlug == sample.Slug)
        {
            doors.KeepRunning(sample);
        }

        var ticket = await links.CreateAsync(caller, sample.Slug, sample.GetTicket(0));
        var scannerUrl = ReaderLink.GetUrl(caller, sample.Slug, sample.GetOwnScanner());
        return new SampleEventView(
            sample.Slug,
            scannerUrl,
            ticket.TicketUrl,
            HasAddedAttendees: totals.Attendees > SampleEvent.TicketCount
        );
    }

    /// <summary>Creates the sample event unless it exists, and returns its slug.</summary>
    public Task<string> AddSampleEventAsync(Caller caller, Language language) =>
        audit.DoAsync(
            caller,
            TallyScopes.Admin,
            about: "",
            async () =>
            {
                // Creating the tickets needs this scope too. Check it before anything is created.
                caller.EnsureScope(TallyScopes.Write);
                var sample = await ReserveAsync();
                if (!sample.IsComplete)
                {
                    await content.CreateAsync(caller, sample, language);
                    await doors.AdmitEarlyArrivalsAsync(sample);
                    await TryReplaceAsync(sample, sample with { IsComplete = true });
                }

                cache.Invalidate(caller);
                return sample.Slug;
            },
            static slug => slug
        );

    /// <summary>Deletes the sample event with all that was added to it. Does nothing if there is none.</summary>
    public Task RemoveSampleEventAsync(Caller caller) => audit.DoAsync(caller, TallyScopes.Admin, "", async () =>
        {
            doors.Stop();
            if (await FindAsync(CancellationToken.None) is { } sample)
            {
                await grains.GetCampaignGrain(sample.Slug).RequestErasureAsync(CampaignErasure.Deletion);
            }

            cache.Invalidate(caller);
            return true;
        });

    private static byte[] Serialize(SampleEvent sample) => JsonSerializer.SerializeToUtf8Bytes(sample);

    private static SampleEvent Deserialize(byte[] json) => JsonSerializer.Deserialize<SampleEvent>(json)!;

    private async Task<SampleEvent?> FindAsync(CancellationToken cancellationToken)
    {
        if (await settings.ReadAsync(SettingName, cancellationToken) is not { } stored)
        {
            return null;
        }

        var sample = Deserialize(stored);
        return await IsOpenAsync(sample, cancellationToken) ? sample : null;
    }

    /// <summary>Returns the current sample. If there is none, stores a new one. Concurrent callers get the same.</summary>
    private async Task<SampleEvent> ReserveAsync()
    {
        while (true)
        {
            var stored = Deserialize(
                await settings.GetOrCreateAsync(
                    SettingName,
                    () => Serialize(SampleEvent.Create()),
                    CancellationToken.None
                )
            );
            if (await IsOpenAsync(stored, CancellationToken.None))
            {
                return stored;
            }

            var next = SampleEvent.Create();
            if (await TryReplaceAsync(stored, next))
            {
                return next;
            }
        }
    }

    private async Task<bool> IsOpenAsync(SampleEvent sample, CancellationToken cancellationToken) =>
        (await lifecycles.GetAsync(sample.Slug, cancellationToken)).Stage == CampaignStage.Open;

    private Task<bool> TryReplaceAsync(SampleEvent expected, SampleEvent next) =>
        settings.TryReplaceAsync(SettingName, Serialize(expected), Serialize(next), CancellationToken.None);
}
