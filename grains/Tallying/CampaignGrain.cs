using Actors.Privacy;

namespace Actors.Tallying;

/// <inheritdoc cref="ICampaignGrain"/>
internal sealed partial class CampaignGrain(
    [PersistentState("campaign")] IPersistentState<CampaignState> state,
    [PersistentState("campaign-zone-counts")] IPersistentState<CampaignCounts> counts,
    EntryRulesCache rules,
    ConflictStore conflicts,
    ITallyLog tallyLog,
    CertificateStore certificates,
    CampaignStore campaigns,
    CampaignLifecycleStore lifecycles,
    ErasureStore erasures,
    CertificateSecrets secrets,
    TimeProvider time,
    TallyingInstruments instruments,
    ILogger<CampaignGrain> logger
) : Grain, ICampaignGrain, IMayBeEmpty
{
    /// <summary>
    /// How often the statistics are saved while scans arrive. After a crash, the rest is counted again from the log.
    /// </summary>
    private static readonly TimeSpan s_countsSaveInterval = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The state as last saved. Interleaved calls read this copy, so they never see a change that is still being
    /// written.
    /// </summary>
    private CampaignState? _savedState;
    private ECDsa? _signingKey;

    private CampaignScanCounter _scanCounter = null!;
    private Task? _countsUpdate;
    private IGrainTimer? _storeCountsTimer;
    private bool _wasFull;

    private string Slug => this.GetId();

    bool IMayBeEmpty.IsEmpty => _savedState is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _lifecycle = await lifecycles.GetAsync(Slug, cancellationToken);
        ApplyState(state.RecordExists ? state.State : null);
        _scanCounter = new CampaignScanCounter(counts.RecordExists ? counts.State : null);
        try
        {
            // The campaign's row in the campaign list may be stale, because its last write may have failed.
            await UpdateCampaignListAsync();
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogListNotRepaired(exception, Slug);
        }
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        _signingKey?.Dispose();
        return Task.CompletedTask;
    }

    public Task<CampaignInfo?> GetAsync() =>
        Task.FromResult(_savedState is null ? null : _savedState.ToInfo(Slug) with { Lifecycle = _lifecycle });

    public async Task<CampaignInfo?> CreateAsync(Guid requestId, CampaignChange change)
    {
        if (IsClosed)
        {
            return null;
        }

        if (_savedState is null)
        {
            var created = new CampaignState(change.Name, [CreateKey()], CreationRequestId: requestId);
            return await StoreIfChangedAsync(created.Apply(change));
        }

        return _savedState.CreationRequestId == requestId ? await StoreIfChangedAsync(_savedState) : null;
    }

    public Task<CampaignInfo> ApplyAsync(CampaignChange change)
    {
        if (IsClosed)
        {
            // The API checks this first, so only a concurrent request gets here.
            throw new InvalidOperationException($"Campaign {Slug} is closed.");
        }

        var campaign = _savedState ?? new CampaignState(change.Name, [CreateKey()]);
        return StoreIfChangedAsync(campaign.Apply(change));
    }

    public async Task<CampaignInfo?> SetCapacityAsync(int? capacity) =>
        _savedState is null ? null : await StoreIfChangedAsync(_savedState with { Capacity = capacity });

    public async Task<CampaignInfo?> ConfigureAsync(DoorSettings change) =>
        _savedState is null ? null : await ApplyAsync(new CampaignChange(_savedState.Name, Doors: change));

    public async Task<RotateKeyOutcome> RotateKeyAsync()
    {
        if (_savedState is null)
        {
            return new(RotateKeyStatus.UnknownCampaign, Campaign: null);
        }

        if (_savedState.Keys.Count >= CampaignState.MaxKeys)
        {
            return new(RotateKeyStatus.TooManyKeys, _savedState.ToInfo(Slug));
        }

        await StoreAsync(_savedState with { Keys = [.. _savedState.Keys, CreateKey()] });
        LogRotated(Slug, _savedState.Keys[^1].KeyId);
        return new(RotateKeyStatus.Rotated, _savedState.ToInfo(Slug));
    }

    public Task<string?> SignAsync(ImmutableArray<byte> payload) =>
        Task.FromResult(_signingKey is null ? null : CertificateText.Sign(payload.AsSpan(), _signingKey));

    public Task<ImmutableArray<byte>?> GetSecretAsync() =>
        Task.FromResult<ImmutableArray<byte>?>(_savedState is null ? null : [.. _savedState.DeriveSecret()]);

    public async Task<EventPage?> ReadEventsAsync(long after, int limit)
    {
        if (_savedState is null)
        {
            return null;
        }

        // Callers such as the chaos tool take this list as proof of what is stored, so it must not come from a cache.
        var since = time.GetUtcNow() - TallyLog.RecentWindow;
        var page = await tallyLog.ReadSinceAsync(Slug, after, limit, since, LogSource.Database);

        // The rows are anonymised in the background, so some may still have names.
        return IsClosed ? page with { Events = [.. page.Events.Select(AnonymousReaders.RemoveNames)] } : page;
    }

    public async Task<ConflictPage?> ReadConflictsAsync(long after, int limit) =>
        _savedState is null ? null : await conflicts.ReadAsync(Slug, after, limit, CancellationToken.None);

    public async Task<ConflictInfo?> ResolveConflictAsync(Guid eventId)
    {
        var conflict = await conflicts.FindAsync(Slug, eventId, CancellationToken.None);
        if (conflict is not { ResolvedAt: null })
        {
            return conflict;
        }

        // There is no need to notify the readers. Their silos poll the scan log and will find the resolution there.
        var now = TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());
        var resolution = Scan.CreateForStaff(Guid.NewGuid(), Slug, TallyEventType.Resolve, now);
        await GrainFactory
            .GetCertificateGrain(conflict.CertificateId)
            .ScanAsync(resolution with { RelatedEventId = eventId });
        return conflict with { ResolvedAt = now };
    }

    public async Task<CertificateChanges?> ReadChangesAsync(long after, int limit) =>
        _savedState is null ? null : await certificates.ReadChangesAsync(Slug, after, limit, CancellationToken.None);

    public async Task<ImmutableArray<Guid>> FindByCodeAsync(string code) =>
        await certificates.FindByCodeAsync(Slug, code, CancellationToken.None);

    public async Task<CampaignStatistics?> GetStatisticsAsync()
    {
        if (_savedState is null)
        {
            return null;
        }

        var current = (await rules.GetAsync(Slug)).GetCurrent();
        await UpdateCountsAsync();
        return _scanCounter.GetStatistics(current, _savedState.Capacity, time.GetUtcNow());
    }

    public async Task<CampaignCounters?> GetCountersAsync()
    {
        if (_savedState is null)
        {
            return null;
        }

        var current = (await rules.GetAsync(Slug)).GetCurrent();
        await UpdateCountsAsync();
        var counters = _scanCounter.GetCounters(current, _savedState.Capacity, time.GetUtcNow());
        if (counters.IsFull && !_wasFull)
        {
            instruments.CapacityReached.Add(1);
            LogFull(Slug, counters.Inside, counters.Capacity!.Value);
        }

        _wasFull = counters.IsFull;
        return counters;
    }

    public async Task<long> ReservePlaceAsync(string zone, int capacity, Guid eventId)
    {
        await UpdateCountsAsync();
        return _scanCounter.ReservePlace(zone, capacity, eventId, time.GetUtcNow());
    }

    /// <summary>Adds new scans from the scan log to the counts. Concurrent callers share one update.</summary>
    private async Task UpdateCountsAsync()
    {
        if (_countsUpdate is { IsCompleted: false } running)
        {
            // The update in progress may miss the newest scans, so wait for it and then start another.
            await running;
        }

        if (_countsUpdate is null or { IsCompleted: true })
        {
            _countsUpdate = _scanCounter.CatchUpAsync(tallyLog, Slug);
        }

        await _countsUpdate;
        if (IsClosed)
        {
            _scanCounter.Anonymise();
        }

        if (_savedState is not null && _scanCounter.Cursor != counts.State.Cursor)
        {
            _storeCountsTimer ??= this.RegisterGrainTimer(StoreCountsAsync, s_countsSaveInterval, s_countsSaveInterval);
        }
    }

    private async Task StoreCountsAsync()
    {
        if (_savedState is null || _scanCounter.Cursor == counts.State.Cursor)
        {
            _storeCountsTimer?.Dispose();
            _storeCountsTimer = null;
            return;
        }

        await this.StoreAsync(counts, _scanCounter.ToState());
    }

    private async Task<CampaignInfo> StoreIfChangedAsync(CampaignState next)
    {
        if (next != _savedState)
        {
            await StoreAsync(next);
        }
        else
        {
            // The state is unchanged, but an earlier attempt may have failed before it updated the campaign list.
            await UpdateCampaignListAsync();
        }

        return next.ToInfo(Slug);
    }

    private async Task StoreAsync(CampaignState next)
    {
        await this.StoreAsync(state, next);
        ApplyState(next);
        GrainFactory.GetReaderDirectoryGrain(Slug).NotifyConfigurationAsync().Ignore();
        await this.WriteOrDeactivateAsync(UpdateCampaignListAsync);
    }

    private async Task UpdateCampaignListAsync()
    {
        if (_savedState is { } campaign)
        {
            await campaigns.PutCampaignAsync(Slug, campaign, long.Parse(state.Etag!), CancellationToken.None);
        }
    }

    private void ApplyState(CampaignState? stored)
    {
        _savedState = stored;
        _signingKey?.Dispose();
        _signingKey = null;
        if (stored is { Keys: [.., var newest] })
        {
            _signingKey = ECDsa.Create();
            _signingKey.ImportPkcs8PrivateKey(newest.PrivateKey, out _);
        }
    }

    private StoredKey CreateKey()
    {
        using var key = SigningKeys.Create();
        var info = SigningKeys.GetPublicKeyInfo(key, time.GetUtcNow());
        return new StoredKey(key.ExportPkcs8PrivateKey(), info.KeyId, info.X, info.Y, info.CreatedAt);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to check the list entry of campaign {Campaign}.")]
    private partial void LogListNotRepaired(Exception exception, string campaign);

    [LoggerMessage(Level = LogLevel.Information, Message = "Campaign {Campaign} rotated its signing key to {KeyId}.")]
    private partial void LogRotated(string campaign, string keyId);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Campaign {Campaign} is full: {Inside} attendees are inside and the capacity is {Capacity}."
    )]
    private partial void LogFull(string campaign, long inside, int capacity);
}
