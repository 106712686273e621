namespace Actors.Tallying;

/// <summary>
/// Corrects the times of uploaded scans, passes the scans to their certificate grains, and notifies the campaign's
/// other readers.
/// </summary>
internal sealed partial class ReaderGrain(
    [PersistentState("reader")] IPersistentState<ReaderInfo> state,
    ITallyLog tallyLog,
    CampaignStore campaigns,
    CertificateSecrets secrets,
    EntryRulesCache rules,
    SpeedWarningStore speedWarnings,
    RecoveryStore recovery,
    GossipService gossip,
    TimeProvider time,
    IOptions<TallyingOptions> options,
    TallyingInstruments instruments,
    ILogger<ReaderGrain> logger
) : Grain, IReaderGrain, IMayBeEmpty
{
    private const int MaxScansPerBatch = 1_000;

    /// <summary>
    /// The maximum number of conflicts to push to one reader per batch of scans. Further conflicts can still be read
    /// from the scan log.
    /// </summary>
    private const int MaxPushedConflicts = 100;

    /// <summary>
    /// The timeout for reading the scan log. After it, the grain responds from its silo's event cache instead. It must
    /// expire before the API process's call to this grain times out.
    /// </summary>
    private static readonly TimeSpan s_logReadTimeout = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan s_lastSyncSaveInterval = TimeSpan.FromSeconds(10);

    private readonly Watchers _watchers = new(time, logger);
    private readonly LastSyncTracker _syncTracker = new();

    /// <summary>
    /// The reader as last saved. Interleaved calls read this copy, so they never see a change that is still being
    /// written.
    /// </summary>
    private ReaderInfo? _reader;
    private CampaignGossip? _gossip;
    private DateTimeOffset _savedLastSync;
    private int? _unsentScanCount;

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    bool IMayBeEmpty.IsEmpty => _reader is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if (state.RecordExists)
        {
            ApplyState(state.State);
            await RepairReaderListAsync();
        }
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        _gossip?.RemoveReader(Id);
        return Task.CompletedTask;
    }

    public Task<ReaderInfo?> GetAsync() => Task.FromResult(_reader);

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
        var walkIns = reader.WalkIns ?? _reader?.WalkIns;
        reader = reader with
        {
            PastDirections = DirectionRules.GetPastDirectionsAfterSave(_reader, reader.Direction, now),
            CreatedAt = _reader is null ? now : _reader.CreatedAt,
            Zone = reader.Zone ?? _reader?.Zone,
            Supervisor = reader.Supervisor ?? _reader?.Supervisor,
            WalkIns = reader.Tally ? walkIns : null,
            PastZones = ReaderZones.GetPastZonesAfterSave(_reader, reader.Zone, now),
        };
        await this.StoreAsync(state, reader);
        ApplyState(reader);
        await _watchers.NotifyAsync(new ConfigurationPush());
        await this.WriteOrDeactivateAsync(UpdateReaderListAsync);
        return SaveReaderStatus.Saved;
    }

    public async Task<SyncOutcome> SyncAsync(SyncScans command)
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

        instruments.ScansPerBatch.Record(command.Events.Length);
        if (!command.Relayed)
        {
            _gossip!.RecordContact(new ReaderContact(Id, _reader!.Name, now, _unsentScanCount));
        }

        var responses = await ProcessScansAsync(_reader!, command, now);
        if (command.Unsent is { } notInBatch)
        {
            // Unconfirmed scans stay queued on the page, so count them as unsent too.
            var unconfirmed = command.Events.Count(report =>
                !responses.ContainsKey((report.EventId, report.CertificateId))
            );
            _unsentScanCount = notInBatch + unconfirmed;
            _gossip!.RecordContact(new ReaderContact(Id, _reader!.Name, time.GetUtcNow(), _unsentScanCount));
        }

        var results = command
            .Events.Select(report =>
                CreateResult(report, responses.GetValueOrDefault((report.EventId, report.CertificateId)))
            )
            .ToImmutableArray();
        var counters = _gossip!.Counters;

        // Every scan reads the log, so these reads share a query. A reader that only polls gets the current end.
        var source = command.Events.IsEmpty ? LogSource.Cache : LogSource.LaggingCache;
        var events = command.List is { } list ? await ReadEventsAsync(_reader!, list, source) : null;
        return new(status, results, counters, events, _reader!.ZoneId);
    }

    public async Task<Guid> WatchAsync(IPushObserver observer, Guid knownActivationId)
    {
        if (_reader is { } reader)
        {
            _watchers.Add(observer);
            if (ReaderRules.GetValidityStatus(reader, time.GetUtcNow()) == ReaderStatus.Expired)
            {
                // Stop pushing events to an expired reader. Its phone may have been lost and still be connected.
                _gossip!.Unwatch(observer);
                return _watchers.ActivationId;
            }

            _gossip!.Watch(observer, time.GetUtcNow() + Watchers.SubscriptionLifetime);
            _gossip.RecordContact(new ReaderContact(Id, reader.Name, time.GetUtcNow(), _unsentScanCount));
            if (knownActivationId != _watchers.ActivationId && _gossip.Counters is { } counters)
            {
                await observer.OnPushAsync(new CountersPush(counters));
            }
        }

        return _watchers.ActivationId;
    }

    public Task UnwatchAsync(IPushObserver observer)
    {
        _watchers.Remove(observer);
        _gossip?.Unwatch(observer);
        return Task.CompletedTask;
    }

    public Task OnGossipAsync(ImmutableArray<TallyEvent> events)
    {
        _gossip?.Receive(events);
        return Task.CompletedTask;
    }

    public Task<EventPage> ReadCachedEventsAsync(long after, int limit) =>
        Task.FromResult(_gossip?.ReadCachedEvents(after, limit) ?? new EventPage(after, More: false, []));

    public Task OnConfigurationChangedAsync()
    {
        _gossip?.PushConfiguration();
        return Task.CompletedTask;
    }

    public async Task OnConflictsAsync(ImmutableArray<ScanConflict> conflicts)
    {
        foreach (var conflict in conflicts)
        {
            await _watchers.NotifyAsync(new ConflictPush(conflict));
        }
    }

    private void ApplyState(ReaderInfo stored)
    {
        _reader = stored with { Id = Id };
        _gossip = gossip.GetOrCreate(_reader.Campaign);
        if (ReaderRules.GetValidityStatus(_reader, time.GetUtcNow()) != ReaderStatus.Expired)
        {
            _gossip.AddReader(Id);
        }
    }

    private async Task<EventPage> ReadEventsAsync(ReaderInfo reader, ListEvents list, LogSource source)
    {
        var since = time.GetUtcNow() - TallyLog.RecentWindow;
        try
        {
            return await tallyLog
                .ReadSinceAsync(reader.Campaign, list.After, list.Limit, since, source)
                .WaitAsync(s_logReadTimeout, time);
        }
        catch (Exception exception) when (exception is DependencyUnavailableException or TimeoutException)
        {
            LogServedFromCache(exception, new MaskedUuid(Id));
            return _gossip!.ReadCachedEvents(
                list.After > 0 ? list.After : LogPositionCounter.GetPositionAt(since),
                list.Limit
            );
        }
    }

    private async Task<Dictionary<(Guid Event, Guid Certificate), ScanResponse>> ProcessScansAsync(
        ReaderInfo reader,
        SyncScans command,
        DateTimeOffset now
    )
    {
        if (!_syncTracker.IsInitialized && !command.Events.IsEmpty)
        {
            _syncTracker.SetLastSync(await tallyLog.FindLastSyncAsync(Id));
            _speedRule.MarkCaughtUp(_syncTracker.LastSyncAt ?? DateTimeOffset.MinValue);
        }

        var loss = command.Events.Any(report => report.Resent)
            ? await recovery.FindPossibleLossAsync(reader, CancellationToken.None)
            : null;
        var offset = TimeCorrection.GetClockOffset(now, command.ReaderNow);
        var lastSync = command.Relayed ? _syncTracker.LastSyncAt : _syncTracker.BeginBatch(now);
        var scans = command
            .Events.DistinctBy(report => (report.EventId, report.CertificateId))
            .Select(Receive)
            .ToList();
        TimeCorrection.SeparateClampedScans(scans);
        var responses = await new ScanDispatcher(GrainFactory, tallyLog, time, options.Value, logger).DispatchAsync(
            scans
        );
        if (!command.Relayed)
        {
            // An empty batch that announces scans must not take the place of the stored last sync, which limits them.
            var hasMore = command.More || (command.Events.IsEmpty && command.Unsent > 0);
            _syncTracker.EndBatch(now, hasMore, areAllScansConfirmed: responses.Count == scans.Count);
        }

        if (scans.Count > 0 && _syncTracker.LastFinishedSyncAt - _savedLastSync >= s_lastSyncSaveInterval)
        {
            // Save the last sync time, at most every 10 seconds, so that it survives this grain's deactivation.
            _savedLastSync = _syncTracker.LastFinishedSyncAt!.Value;
            tallyLog.SaveLastSyncAsync(Id, _savedLastSync).Ignore();
        }

        var decided = scans
            .Where(scan => responses.TryGetValue(scan.Key, out var response) && response.Place is not null)
            .Select(scan => new TallyRow(
                scan.Certificate,
                SequenceNumber: null,
                responses[scan.Key].Stored!,
                responses[scan.Key].Decision,
                State: null,
                responses[scan.Key].Place!.Value
            ))
            .OrderBy(row => row.Position)
            .ToList();
        _gossip!.Publish([.. decided.SelectMany(row => row.ToEvents())]);
        NotifyConflicts(responses);
        CheckSpeed(command, scans, responses, now);
        return responses;

        ReceivedScan Receive(ScanReport report)
        {
            if (report.Resent && loss is not null && loss.ScanTimes.Contains(report.ReaderTime))
            {
                var notBefore = reader.CreatedAt > loss.ScanTimes.From ? reader.CreatedAt : loss.ScanTimes.From;
                return ReceivedScan.Create(reader, report, now, offset, notBefore) with { Loss = loss };
            }

            return ReceivedScan.Create(reader, report, now, offset, GetEarliestTime(reader, report, lastSync));
        }
    }

    /// <summary>Returns the time before which a scan cannot have been made, or null if there is no limit.</summary>
    private DateTimeOffset? GetEarliestTime(ReaderInfo reader, ScanReport report, DateTimeOffset? lastSync)
    {
        var earliest = report is { Offline: true, Answer: not null } ? _syncTracker.LastFinishedSyncAt : lastSync;
        return earliest is null || earliest < reader.CreatedAt ? reader.CreatedAt : earliest;
    }

    /// <summary>
    /// Builds the result of a scan. If the certificate grain did not respond, the scan is unconfirmed. The result
    /// then includes any check-in found in this silo's event cache, as a hint for the reader page.
    /// </summary>
    private ScanResult CreateResult(ScanReport report, ScanResponse? response)
    {
        if (response is null)
        {
            instruments.CountScan(summary: null);
            var known = _gossip!.FindFirstScan(report.CertificateId, _reader!.ZoneId);
            return new ScanResult(report.EventId, Summary: null, known);
        }

        var summary = response.Stored is { } stored
            ? ScanSummary.Create(stored.Type, stored.Answer, response.Decision.Effect, stored.Terms)
            : ScanSummary.CreateRejected(report.Type);
        instruments.CountScan(summary);
        return new ScanResult(
            report.EventId,
            summary,
            response.Decision.First,
            response.Returning,
            response.Stored,
            response.Certificate
        );
    }

    /// <summary>
    /// Notifies the readers that are involved in a conflict, without waiting. If a notification is lost, the conflict
    /// can still be found in the scan log.
    /// </summary>
    private void NotifyConflicts(Dictionary<(Guid Event, Guid Certificate), ScanResponse> responses)
    {
        var conflictsByReader = responses
            .Where(response => response.Value is { Place: not null, Opened: not null })
            .SelectMany(response => GetConflictNotices(response.Key.Certificate, response.Value.Opened!))
            .Where(notice => notice.Reader != Guid.Empty)
            .GroupBy(notice => notice.Reader, notice => notice.Conflict);
        foreach (var group in conflictsByReader)
        {
            ImmutableArray<ScanConflict> conflicts = [.. group.Take(MaxPushedConflicts)];
            instruments.Conflicts.Add(conflicts.Length);
            if (group.Key == Id)
            {
                OnConflictsAsync(conflicts).Ignore();
            }
            else
            {
                GrainFactory.GetReaderGrain(group.Key).OnConflictsAsync(conflicts).Ignore();
            }
        }
    }

    /// <summary>For each certificate that two different readers admitted, returns a notice for both readers.</summary>
    private static IEnumerable<(Guid Reader, ScanConflict Conflict)> GetConflictNotices(
        Guid certificate,
        EntryConflict[] conflicts
    )
    {
        foreach (var conflict in conflicts)
        {
            if (conflict.Earlier is { } first && first.ReaderId != conflict.Entry.ReaderId)
            {
                yield return (first.ReaderId, new ScanConflict(first.EventId, certificate, first));
                yield return (conflict.Entry.ReaderId, new ScanConflict(conflict.Entry.EventId, certificate, first));
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The scan log could not be read. Reader {Reader} is serving events from the cache."
    )]
    private partial void LogServedFromCache(Exception exception, MaskedUuid reader);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to check the list entry of reader {Reader}.")]
    private partial void LogListNotRepaired(Exception exception, MaskedUuid reader);
}
