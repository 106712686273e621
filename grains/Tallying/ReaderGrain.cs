namespace Actors.Tallying;

/// <summary>Owns one reader: its settings, its connected pages, and the order of its uploads.</summary>
/// <remarks>
/// The settings are stored before the caller gets an answer, and the reader list follows; activation repairs a stale
/// row. Scans are not this grain's state: each is in the log before its answer, whereas gossip and counters may lag. If
/// a write fails or conflicts, the grain deactivates, and the next call starts from what is stored.
/// </remarks>
[CampaignPlacement]
[GrainType("reader")]
internal sealed partial class ReaderGrain(
    [PersistentState("reader")] IPersistentState<ReaderInfo> state,
    CampaignStore campaigns,
    CertificateSecrets secrets,
    EntryRulesCache rules,
    ReaderGossip gossip,
    SyncProcessor sync,
    ITallyLog tallyLog,
    ConflictNotifier conflictNotifier,
    SpeedMonitor speed,
    DeviceTracker devices,
    LinkEndTracker linkEnds,
    LocalScanGateway gateway,
    TallyingInstruments instruments,
    TimeProvider time,
    ILogger<ReaderGrain> logger
) : Grain, IReaderGrain, IMayBeEmpty, IMovesWithCampaign
{
    /// <summary>
    /// The reader as last stored, or null if it does not exist. Interleaved calls read it, so they never see a write in
    /// progress.
    /// </summary>
    private ReaderInfo? _reader;

    /// <summary>How many scans the page last reported as waiting for upload, or null if it has not said.</summary>
    private int? _unsentScanCount;

    private DateTimeOffset _useSavedAt;

    /// <summary>The connected pages.</summary>
    private readonly Watchers _watchers = new(time, logger);

    private readonly LastSyncTracker _syncTracker = new();

    private const int MaxScansPerBatch = 1_000;

    private static readonly TimeSpan s_useSaveInterval = TimeSpan.FromMinutes(10);

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    string? IMovesWithCampaign.Campaign => _reader?.Campaign;

    bool IMayBeEmpty.IsEmpty => _reader is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if (state.RecordExists)
        {
            ApplyState(state.State);
            devices.BeginLoad(_reader!);
            linkEnds.BeginLoad(_reader!);
            await RepairReaderListAsync();
        }
    }

    public Task<ReaderInfo?> GetAsync() => Task.FromResult(_reader);

    public async Task<ReaderAccess?> GetAccessAsync(bool mayUseCache) =>
        _reader is { } reader ? new(reader, await linkEnds.GetAsync(reader, mayUseCache)) : null;

    public async Task<SaveReaderStatus> CreateAsync(ReaderInfo reader)
    {
        if (_reader?.Campaign == reader.Campaign)
        {
            // The reader exists, but an earlier attempt may have failed before it updated the reader list.
            await UpdateReaderListAsync();
            return SaveReaderStatus.Saved;
        }

        return await SaveAsync(reader);
    }

    public async Task<SaveReaderStatus> SaveAsync(ReaderInfo reader)
    {
        if (_reader is { } known && known.Campaign != reader.Campaign)
        {
            return SaveReaderStatus.OtherCampaign;
        }

        if (_reader is null && await GrainFactory.GetCampaignGrain(reader.Campaign).GetAsync() is null)
        {
            return SaveReaderStatus.UnknownCampaign;
        }

        if ((await rules.GetAsync(reader.Campaign)).IsClosed)
        {
            return SaveReaderStatus.CampaignClosed;
        }

        var now = TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());
        var next = ReaderRules.Save(_reader, reader, now);
        await StoreAsync(_reader is null ? await EnsureLinkIsOpenAsync(next) : next);

        await _watchers.NotifyAsync(new ConfigurationPush());
        await this.WriteOrDeactivateAsync(UpdateReaderListAsync);
        return SaveReaderStatus.Saved;
    }

    public Task<ReaderInfo?> UpdateAsync(ReaderChange change) =>
        ChangeAsync(reader => ReaderRules.Apply(reader, change));

    public Task<ReaderInfo?> MoveAsync(EntryRulesHistory history) =>
        ChangeAsync(reader => ReaderRules.Move(reader, new EventTimeline(history), time.GetUtcNow()));

    public Task<ReaderInfo?> EndAsync() => ChangeAsync(reader => ReaderRules.End(reader, time.GetUtcNow()));

    public async Task<ReaderInfo?> ReopenAsync()
    {
        if (_reader is not { } reader)
        {
            return null;
        }

        var reopened = await EnsureLinkIsOpenAsync(ReaderRules.Reopen(reader, time.GetUtcNow()));
        return await ChangeAsync(_ => reopened);
    }

    public async Task<ReaderInfo?> ReplaceAsync()
    {
        if (_reader is not { } reader || await secrets.FindAsync(reader.Campaign) is not { } secret)
        {
            return null;
        }

        var id = secret.GetReplacementId(Id);
        while (
            await GrainFactory.GetReaderGrain(id).GetAsync() is { } earlier
            && ReaderRules.HasExpired(earlier, time.GetUtcNow())
        )
        {
            id = secret.GetReplacementId(id);
        }

        // A crash between the next two steps needs no recovery. It leaves only an unused new reader, which a retry
        // finds again because its ID is deterministic.
        var status = await GrainFactory.GetReaderGrain(id).CreateAsync(ReaderRules.Reopen(reader, time.GetUtcNow()));
        if (status == SaveReaderStatus.CampaignClosed)
        {
            return null;
        }

        if (status != SaveReaderStatus.Saved)
        {
            throw new InvalidOperationException($"The replacement reader was rejected: {status}.");
        }

        return await EndAsync() is null ? null : await GrainFactory.GetReaderGrain(id).GetAsync();
    }

    public async Task EraseAsync(string campaign, CampaignErasure erasure)
    {
        if (_reader is not { } reader || reader.Campaign != campaign)
        {
            // An earlier attempt may have deleted the reader, and then failed to reach the directory.
            await GrainFactory.GetReaderDirectoryGrain(campaign).ForgetAsync(Id);
            return;
        }

        // Let a write in progress finish first. Otherwise it could bring the name back.
        await speed.PendingWrite;
        var anonymous = ReaderRules.Anonymize(reader, time.GetUtcNow());
        if (erasure == CampaignErasure.Deletion)
        {
            await this.ClearIfStoredAsync(state);
            _reader = null;
        }
        else if (anonymous != reader)
        {
            await StoreAsync(anonymous);
        }

        await gossip.ForgetAsync(Id);
        await _watchers.NotifyAsync(new ConfigurationPush());
        await UpdateReaderListAsync();
    }

    public async Task<SyncOutcome> SyncAsync(SyncScans command, CancellationToken cancellationToken)
    {
        if (command.Events.Length > MaxScansPerBatch)
        {
            throw new ArgumentException(
                $"A batch must not contain more than {MaxScansPerBatch} scans.",
                nameof(command)
            );
        }

        var now = TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());
        var status = ReaderRules.CheckCanRecordScans(_reader, now);
        if (status != ReaderStatus.Usable)
        {
            return new(status, []);
        }

        if (await linkEnds.GetAsync(_reader!, mayUseCache: true) is { } end && now >= end.At)
        {
            return await StoreEarlierScansAsync(command, end, now, cancellationToken);
        }

        if (!command.Relayed)
        {
            RecordContact(now);
        }

        ImmutableArray<ScanResult> results = [];
        if (command.Events.IsEmpty)
        {
            RecordEmptyBatch(command, now);
        }
        else
        {
            results = await StoreScansAsync(command, lateUntil: null, now, cancellationToken);
        }

        await TrackDeviceAsync(command, results, now);
        TrackUnsentScans(command, results);

        var events = command.List is { } list
            ? await gossip.ReadEventsAsync(list, !command.Events.IsEmpty).WaitAsync(cancellationToken)
            : null;
        var counters = await gossip.GetCountersAsync();
        return new(status, results, counters, events, _reader!.ZoneId, gateway.Id);
    }

    public async Task RecordUseAsync()
    {
        var now = time.GetUtcNow();
        if (_reader is { } reader && (now - _useSavedAt).Duration() >= s_useSaveInterval)
        {
            _useSavedAt = now;
            await campaigns.SaveContactsAsync(reader.Campaign, [new ReaderContact(Id, reader.Name, now)]);
        }
    }

    public Task DismissSpeedWarningAsync() => _reader is { } reader ? speed.DismissAsync(reader) : Task.CompletedTask;

    public Task OnGossipAsync(ImmutableArray<TallyEvent> events)
    {
        if (_reader is not null)
        {
            gossip.Receive(events);
        }

        return Task.CompletedTask;
    }

    public async Task OnConflictsAsync(ImmutableArray<ScanConflict> conflicts)
    {
        foreach (var conflict in conflicts)
        {
            await _watchers.NotifyAsync(new ConflictPush(conflict));
        }
    }

    public Task OnConfigurationChangedAsync() => _watchers.NotifyAsync(new ConfigurationPush());

    public Task<EventPage> ReadCachedEventsAsync(long after, int limit) =>
        Task.FromResult(
            _reader is null
                ? new EventPage(after, More: false, [], HasGap: true)
                : gossip.ReadCachedEvents(after, limit)
        );

    public async Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId)
    {
        if (_reader is not { } reader)
        {
            return gossip.SubscriptionId;
        }

        _watchers.Add(subscription);
        if (ReaderRules.HasExpired(reader, time.GetUtcNow()))
        {
            // Stop pushing events to an expired reader. Its phone may have been lost and still be connected.
            await gossip.UnwatchAsync(subscription);
        }
        else
        {
            RecordContact(time.GetUtcNow());
            await gossip.WatchAsync(subscription, knownActivationId);
        }

        return gossip.SubscriptionId;
    }

    public Task UnwatchAsync(PageSubscription subscription)
    {
        _watchers.Remove(subscription);
        return _reader is null ? Task.CompletedTask : gossip.UnwatchAsync(subscription);
    }

    /// <summary>Staff who create or reopen a reader mean it to work, even if its campaign's links have ended.</summary>
    private async Task<ReaderInfo> EnsureLinkIsOpenAsync(ReaderInfo reader)
    {
        var end = await linkEnds.GetAsync(reader, mayUseCache: false);
        var now = time.GetUtcNow();
        return now >= end?.At ? reader with { ReopenedAt = now } : reader;
    }

    /// <summary>Returns one result per scan, in the order of the command.</summary>
    /// <param name="lateUntil">See <see cref="ScanLimits.LateUntil"/>.</param>
    private async Task<ImmutableArray<ScanResult>> StoreScansAsync(
        SyncScans command,
        DateTimeOffset? lateUntil,
        DateTimeOffset now,
        CancellationToken deadline
    )
    {
        instruments.ScansPerBatch.Record(command.Events.Length);
        var reader = _reader!.AsOf(now);
        if (!_syncTracker.IsInitialized)
        {
            _syncTracker.SetLastSync(await tallyLog.FindLastSyncAsync(reader.Id).WaitAsync(deadline));
            speed.MarkCaughtUp(_syncTracker.LastSyncAt ?? DateTimeOffset.MinValue);
        }

        var loss = await sync.FindLossAsync(reader, command, deadline);
        var lastSync = command.Relayed ? _syncTracker.LastSyncAt : _syncTracker.BeginBatch(now);
        var isOverAllowance = speed.IsOverAllowance(reader, now);
        var limits = new ScanLimits(lastSync, _syncTracker.LastFinishedSyncAt, loss, isOverAllowance, lateUntil);
        var scans = ScanIntake.Receive(reader, command, limits, now);

        var dispatcher = sync.CreateDispatcher();
        await dispatcher.DispatchAsync(scans, deadline);
        var responses = dispatcher.Responses;
        if (!command.Relayed)
        {
            _syncTracker.EndBatch(now, command.More, areAllScansConfirmed: responses.Count == scans.Count);
        }

        if (_syncTracker.TakeTimeToSave() is { } finishedAt)
        {
            tallyLog.SaveLastSyncAsync(reader.Id, finishedAt).Ignore();
        }

        gossip.Publish(responses);
        conflictNotifier.Notify(this, reader.Id, responses);
        speed.Check(reader, command, scans, responses, now);
        return sync.CreateResults(reader, gossip, command, dispatcher);
    }

    /// <summary>Records a sync without scans, which can finish an upload.</summary>
    private void RecordEmptyBatch(SyncScans command, DateTimeOffset now)
    {
        instruments.ScansPerBatch.Record(0);
        if (command.Relayed)
        {
            return;
        }

        // An empty batch that announces scans must not take the place of the stored last sync, which limits them.
        var hasMore = command.More || command.Unsent > 0;
        _syncTracker.BeginBatch(now);
        _syncTracker.EndBatch(now, hasMore, areAllScansConfirmed: true);
        if (!hasMore)
        {
            speed.MarkCaughtUp(now);
        }
    }

    /// <summary>Stores the scans from before the link's end. The reader gets no events or counters in return.</summary>
    private async Task<SyncOutcome> StoreEarlierScansAsync(
        SyncScans command,
        LinkEnd end,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var earlier = LateUploads.SelectEarlier(command, end.At, now);
        if (earlier.Events.IsEmpty)
        {
            return new(ReaderStatus.Expired, []);
        }

        var stored = await StoreScansAsync(earlier, lateUntil: now - end.AfterScan, now, cancellationToken);
        var results = LateUploads.CompleteResults(command, stored);
        await TrackDeviceAsync(command, results, now);
        TrackUnsentScans(command, results);
        var events = command.List is { } list ? new EventPage(list.After, More: false, []) : null;
        return new(ReaderStatus.Usable, results, Counters: null, events, _reader!.ZoneId, gateway.Id);
    }

    private void TrackUnsentScans(SyncScans command, ImmutableArray<ScanResult> results)
    {
        if (command.Unsent is not { } notInBatch)
        {
            return;
        }

        // Unconfirmed scans stay queued on the page, so count them as unsent too.
        var unsent = notInBatch + results.Count(static result => !result.IsConfirmed);
        if (_unsentScanCount != unsent)
        {
            _unsentScanCount = unsent;
            RecordContact(time.GetUtcNow());
        }
    }

    private void RecordContact(DateTimeOffset now) =>
        gossip.RecordContact(new ReaderContact(Id, _reader!.Name, now, _unsentScanCount, devices.LastDevice));

    private async ValueTask TrackDeviceAsync(SyncScans command, ImmutableArray<ScanResult> results, DateTimeOffset now)
    {
        // An open page syncs regularly, so a scan need not wait for this, unless it can end a warning.
        if (
            command is not { Relayed: false, Device: { } device }
            || (!results.IsEmpty && !DeviceTracker.IsAwaited(_reader!, device))
        )
        {
            return;
        }

        var hasSentAll = command is { More: false, Unsent: null or 0 } && results.All(result => result.IsConfirmed);
        var next = await devices.TrackAsync(_reader!, device, hasSentAll, now);
        RecordContact(now);
        if (!ReferenceEquals(next, _reader))
        {
            await StoreAsync(next);
            await this.WriteOrDeactivateAsync(UpdateReaderListAsync);
        }
    }

    private async Task StoreAsync(ReaderInfo next)
    {
        await this.StoreAsync(state, next);
        ApplyState(next);
    }

    private void ApplyState(ReaderInfo stored)
    {
        _reader = stored with { Id = Id };
        gossip.Join(this, _reader);
    }

    private async Task<ReaderInfo?> ChangeAsync(Func<ReaderInfo, ReaderInfo> change)
    {
        if (_reader is not { } reader)
        {
            return null;
        }

        var status = await SaveAsync(change(reader));
        return status == SaveReaderStatus.Saved ? _reader : null;
    }

    private async Task UpdateReaderListAsync()
    {
        if (_reader is { } reader)
        {
            await campaigns.PutReaderAsync(reader, long.Parse(state.Etag!), CancellationToken.None);
        }
    }

    /// <summary>
    /// Rewrites this reader's row in the reader list if it is stale. That happens after a failed write. Errors
    /// are only logged, because they must not prevent scans.
    /// </summary>
    private async Task RepairReaderListAsync()
    {
        try
        {
            await UpdateReaderListAsync();
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogListNotRepaired(exception, new MaskedUuid(Id));
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to check the list entry of reader {Reader}.")]
    private partial void LogListNotRepaired(Exception exception, MaskedUuid reader);
}
