using System.Security.Cryptography.Cose;

namespace Actors.Tallying;

/// <inheritdoc cref="ICampaignGrain"/>
[CampaignPlacement]
[GrainType("campaign")]
internal sealed partial class CampaignGrain(
    [PersistentState("campaign")] IPersistentState<CampaignState> state,
    [PersistentState("campaign-zone-counts")] IPersistentState<CampaignCounts> counts,
    CampaignStore campaigns,
    EntryRulesCache rules,
    CampaignRecords records,
    OccupancyTracker occupancy,
    LifecycleTracker lifecycle,
    TimeProvider time,
    ILogger<CampaignGrain> logger
) : Grain, ICampaignGrain, IMayBeEmpty, IMovesWithCampaign, IGrainMigrationParticipant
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
    private CoseSigner? _signer;
    private IGrainTimer? _storeCountsTimer;

    private string Slug => this.GetId();

    string? IMovesWithCampaign.Campaign => Slug;

    bool IMayBeEmpty.IsEmpty => _savedState is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        await lifecycle.LoadAsync(this, cancellationToken);
        ApplyState(state.RecordExists ? state.State : null);
        occupancy.Reset(counts.RecordExists ? counts.State : null);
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
        _signer?.Key?.Dispose();
        return Task.CompletedTask;
    }

    public void OnDehydrate(IDehydrationContext dehydrationContext) =>
        occupancy.Reservations.OnDehydrate(dehydrationContext);

    public void OnRehydrate(IRehydrationContext rehydrationContext) =>
        occupancy.Reservations.OnRehydrate(rehydrationContext);

    public Task<CampaignInfo?> GetAsync() =>
        Task.FromResult(_savedState is null ? null : _savedState.ToInfo(Slug) with { Lifecycle = lifecycle.Current });

    public async Task<CampaignInfo?> CreateAsync(Guid requestId, CampaignChange change)
    {
        if (lifecycle.IsClosed)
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
        if (lifecycle.IsClosed)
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

    public Task<ImmutableArray<string>?> SignAsync(ImmutableArray<ImmutableArray<byte>> payloads) =>
        Task.FromResult<ImmutableArray<string>?>(
            _signer is null ? null : [.. payloads.Select(payload => CertificateText.Sign(payload.AsSpan(), _signer))]
        );

    public Task<ImmutableArray<byte>?> GetSecretAsync() =>
        Task.FromResult<ImmutableArray<byte>?>(_savedState is null ? null : [.. _savedState.DeriveSecret()]);

    public async Task<EventPage?> ReadEventsAsync(long after, int limit)
    {
        if (_savedState is null)
        {
            return null;
        }

        var page = await records.ReadEventsAsync(Slug, after, limit);

        // The rows are anonymised in the background, so some may still have names.
        return lifecycle.IsClosed ? page with { Events = [.. page.Events.Select(AnonymousReaders.RemoveNames)] } : page;
    }

    public async Task<ConflictPage?> ReadConflictsAsync(long after, int limit) =>
        _savedState is null ? null : await records.ReadConflictsAsync(Slug, after, limit);

    public Task<ConflictInfo?> ResolveConflictAsync(Guid eventId) => records.ResolveConflictAsync(Slug, eventId);

    public async Task<ReaderCertificatePage?> ReadChangesAsync(
        long after,
        int limit,
        ImmutableArray<string>? detailKeys = null
    ) =>
        _savedState is null
            ? null
            : await records.ReadChangesAsync(Slug, after, limit, new ShownDetails(detailKeys ?? []));

    public Task<ImmutableArray<Guid>> FindByCodeAsync(string code) => records.FindByCodeAsync(Slug, code);

    public async Task<CampaignStatistics?> GetStatisticsAsync()
    {
        if (_savedState is null)
        {
            return null;
        }

        var current = await UpdateCountsAsync();
        return occupancy.Counter.GetStatistics(current, _savedState.Capacity, time.GetUtcNow());
    }

    public async Task<CampaignCounters?> GetCountersAsync()
    {
        if (_savedState is null)
        {
            return null;
        }

        var current = await UpdateCountsAsync();
        return occupancy.GetCounters(Slug, current, _savedState.Capacity);
    }

    public async Task<CampaignCounters?> GetRecentCountersAsync(long position)
    {
        if (_savedState is null)
        {
            return null;
        }

        var current = (await rules.GetAsync(Slug)).GetCurrent();
        await occupancy.CatchUpToAsync(Slug, position, current);
        OnCountsUpdated();
        return occupancy.GetCounters(Slug, current, _savedState.Capacity);
    }

    public async Task<long> ReservePlaceAsync(string zone, int capacity, Guid eventId)
    {
        await UpdateCountsAsync();
        return occupancy.Counter.ReservePlace(zone, capacity, eventId, time.GetUtcNow());
    }

    public async Task<CampaignLifecycle?> SetArchivedAsync(bool isArchived)
    {
        if (_savedState is null)
        {
            return null;
        }

        var stored = await lifecycle.SetArchivedAsync(isArchived);

        // Phones must know the new end of their links before they go offline.
        GrainFactory.GetReaderDirectoryGrain(Slug).NotifyConfigurationAsync().Ignore();
        return stored;
    }

    public async Task<CampaignLifecycle?> PostponeAsync(DateTimeOffset until) =>
        _savedState is null ? null : await lifecycle.PostponeAsync(until);

    public Task ScheduleAsync(DateTimeOffset? anonymiseAt) => lifecycle.ScheduleAsync(anonymiseAt);

    public async Task AnonymiseIfDueAsync()
    {
        if (lifecycle.Current.AnonymiseAt <= time.GetUtcNow())
        {
            await RequestErasureAsync(CampaignErasure.Anonymisation);
        }
    }

    public async Task<CampaignLifecycle?> RequestErasureAsync(CampaignErasure erasure)
    {
        if (_savedState is null && !lifecycle.IsClosed)
        {
            return null;
        }

        if (!lifecycle.HasCompleted(erasure))
        {
            // The request comes first. After a crash in between, the erasure job closes the campaign.
            await lifecycle.RequestErasureAsync(erasure);
            await CloseAsync(erasure);
        }

        return lifecycle.Current;
    }

    public async Task<CampaignErasure> CloseAsync(CampaignErasure erasure)
    {
        await lifecycle.BeginErasureAsync(erasure);
        await GrainFactory.GetEntryRulesGrain(Slug).CloseAsync();
        if (_savedState is not null && lifecycle.CurrentErasure == CampaignErasure.Anonymisation)
        {
            // Count all scans while they still have their gates.
            await UpdateCountsAsync();
        }

        return lifecycle.CurrentErasure;
    }

    public async Task<bool> CompleteErasureAsync(CampaignErasure erasure)
    {
        if (!lifecycle.IsClosed || erasure != lifecycle.CurrentErasure)
        {
            return false;
        }

        if (erasure == CampaignErasure.Deletion)
        {
            await DeleteStateAsync();
        }
        else if (_savedState is { } campaign)
        {
            await AnonymiseStateAsync(campaign);
        }

        await lifecycle.CompleteErasureAsync(erasure);
        return true;
    }

    /// <returns>The rules that are in force.</returns>
    private async Task<EntryRules> UpdateCountsAsync()
    {
        var current = (await rules.GetAsync(Slug)).GetCurrent();
        await occupancy.CatchUpAsync(Slug, current);
        OnCountsUpdated();
        return current;
    }

    private void OnCountsUpdated()
    {
        if (lifecycle.IsClosed)
        {
            occupancy.Counter.Anonymise();
        }

        if (_savedState is not null && occupancy.Counter.Cursor != counts.State.Cursor)
        {
            _storeCountsTimer ??= this.RegisterGrainTimer(StoreCountsAsync, s_countsSaveInterval, s_countsSaveInterval);
        }
    }

    private async Task StoreCountsAsync()
    {
        if (_savedState is null || occupancy.Counter.Cursor == counts.State.Cursor)
        {
            _storeCountsTimer?.Dispose();
            _storeCountsTimer = null;
            return;
        }

        await this.StoreAsync(counts, occupancy.Counter.ToState());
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
        _signer?.Key?.Dispose();
        _signer = null;
        if (stored is { Keys: [.., var newest] })
        {
            var key = ECDsa.Create();
            key.ImportPkcs8PrivateKey(newest.PrivateKey, out _);
            _signer = CertificateText.CreateSigner(key);
        }
    }

    private StoredKey CreateKey()
    {
        using var key = SigningKeys.Create();
        var info = SigningKeys.GetPublicKeyInfo(key, time.GetUtcNow());
        return new StoredKey(key.ExportPkcs8PrivateKey(), info.KeyId, info.X, info.Y, info.CreatedAt);
    }

    /// <remarks>
    /// The keys are replaced, because the UUIDs of imported attendees are derived from the first key and an email
    /// address or a name. With that key, one could still test whether a given person attended.
    /// </remarks>
    private async Task AnonymiseStateAsync(CampaignState campaign)
    {
        await UpdateCountsAsync();
        await this.StoreAsync(counts, occupancy.Counter.ToState());
        var key = CreateKey() with { CreatedAt = campaign.Keys[0].CreatedAt };
        var doors = campaign.Doors is { } former ? former with { Gates = null } : null;
        await StoreAsync(campaign with { Keys = [key], Doors = doors });
    }

    private async Task DeleteStateAsync()
    {
        await GrainFactory.GetEntryRulesGrain(Slug).DeleteAsync();
        await this.ClearIfStoredAsync(state);
        ApplyState(stored: null);
        occupancy.Reset(stored: null);
        await this.ClearIfStoredAsync(counts);
        await campaigns.DeleteCampaignAsync(Slug, CancellationToken.None);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to check the list entry of campaign {Campaign}.")]
    private partial void LogListNotRepaired(Exception exception, string campaign);

    [LoggerMessage(Level = LogLevel.Information, Message = "Campaign {Campaign} rotated its signing key to {KeyId}.")]
    private partial void LogRotated(string campaign, string keyId);
}
