namespace Actors.Tallying;

/// <inheritdoc cref="IEntryRulesGrain"/>
[CampaignPlacement]
[GrainType("entryrules")]
internal sealed partial class EntryRulesGrain(
    [PersistentState("entry-rules")] IPersistentState<EntryRulesHistory> state,
    CampaignLifecycleStore lifecycles,
    CampaignStore campaigns,
    TicketCountStore ticketCounts,
    ITallyLog tallyLog,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<EntryRulesGrain> logger
) : Grain, IEntryRulesGrain, IMovesWithCampaign, IGrainMigrationParticipant
{
    private static readonly TimeSpan s_subscriptionLifetime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_notificationTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The subscribed silos, each with the time at which its subscription expires.</summary>
    private Dictionary<IEntryRulesObserver, DateTimeOffset> _observers = [];

    /// <summary>
    /// The rules as last saved. Interleaved calls read this copy, so they never see a change that is still being
    /// written.
    /// </summary>
    private EntryRulesHistory _saved = null!;

    private string Slug => this.GetId();

    string? IMovesWithCampaign.Campaign => Slug;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _saved = state.RecordExists ? state.State : CreateDefault(revision: 0);
        if ((await lifecycles.GetAsync(Slug, cancellationToken)).Stage != CampaignStage.Open)
        {
            await CloseAsync();
        }
    }

    /// <summary>Keeps the subscriptions, so that a change just after a move still reaches every silo at once.</summary>
    public void OnDehydrate(IDehydrationContext dehydrationContext) =>
        dehydrationContext.TryAddValue(nameof(_observers), _observers);

    public void OnRehydrate(IRehydrationContext rehydrationContext)
    {
        if (
            rehydrationContext.TryGetValue(
                nameof(_observers),
                out Dictionary<IEntryRulesObserver, DateTimeOffset>? observers
            )
        )
        {
            _observers = observers!;
        }
    }

    public Task<EntryRulesHistory> GetAsync() => Task.FromResult(_saved);

    public Task<EntryRulesHistory?> WatchAsync(IEntryRulesObserver observer, long? knownRevision)
    {
        RemoveExpiredObservers();
        _observers[observer] = time.GetUtcNow() + s_subscriptionLifetime;
        return Task.FromResult(knownRevision == _saved.Revision ? null : _saved);
    }

    public async Task<ChangeEntryRulesOutcome> ChangeAsync(EntryRulesChange change)
    {
        var current = _saved.GetCurrent();
        if (_saved.IsClosed)
        {
            return new(ChangeEntryRulesStatus.CampaignClosed, current);
        }

        if (await RemovesLimitedTypeInUseAsync(current, change))
        {
            return new(ChangeEntryRulesStatus.LimitedTypeInUse, current);
        }

        var changed = EntryRulesEditor.Apply(_saved, change);
        var status = EntryRulesEditor.CheckLimits(changed);
        if (status != ChangeEntryRulesStatus.Saved || EntryRulesEditor.AreEqual(current, changed))
        {
            // This may be the retry of a change that was stored but not copied.
            await CopyDetailsAsync(change);
            return new(status, current);
        }

        var next = EntryRulesEditor.AddVersion(
            _saved,
            changed,
            TimeCorrection.TruncateToMicroseconds(time.GetUtcNow())
        );
        await this.StoreAsync(state, next);
        _saved = next;

        await NotifyAllAsync();
        GrainFactory.GetReaderDirectoryGrain(Slug).NotifyConfigurationAsync().Ignore();
        await CopyDetailsAsync(change);
        await EndOpenStaysAsync(current, changed);
        return new(status, next.GetCurrent());
    }

    public Task<ChangeEntryRulesOutcome> MoveAsync(MoveEvent command)
    {
        var moved = MovedRules.Create(_saved, command);
        return ChangeAsync(new EntryRulesChange([.. moved.Zones], [.. moved.Types], Event: moved.Event));
    }

    public Task CloseAsync()
    {
        _saved = _saved with { Revision = EntryRulesHistory.ClosedRevision };
        return NotifyAllAsync();
    }

    public async Task DeleteAsync()
    {
        await campaigns.DeleteDetailsAsync(Slug, CancellationToken.None);
        await this.ClearIfStoredAsync(state);
        _saved = CreateDefault(EntryRulesHistory.ClosedRevision);
    }

    private EntryRulesHistory CreateDefault(long revision) =>
        new(revision, [EntryRules.CreateDefault(organisation.Value.Zone.Id)], HighestLimit: 1);

    /// <summary>Certificates keep the ID of a removed type, so they would lose the type's limits.</summary>
    private async Task<bool> RemovesLimitedTypeInUseAsync(EntryRules current, EntryRulesChange change)
    {
        var limited = Array.FindAll(change.TypesToRemove ?? [], id =>
            current.FindType(id) is { Windows: not null } or { Policy: not null }
        );
        if (limited.Length == 0)
        {
            return false;
        }

        var counts = await ticketCounts.CountByTypeAsync(Slug, CancellationToken.None);
        return Array.Exists(limited, counts.ContainsKey);
    }

    /// <summary>Without this, an attendee who entered before a zone got its check-out would never get in again.</summary>
    private async Task EndOpenStaysAsync(EntryRules before, EntryRules after)
    {
        var hasGainedCheckOut = after.Zones.Any(zone =>
            zone.CheckOut && before.FindZone(zone.Id) is { CheckOut: false }
        );
        if (hasGainedCheckOut && await tallyLog.GetLastPositionAsync(Slug, CancellationToken.None) > 0)
        {
            await GrainFactory.GetOpenStaysGrain(Slug).StartAsync(BulkScanCommand.CreateEndOfOpenStays(Slug));
        }
    }

    /// <summary>Updates the copy of the dates, the place and the end of the day, which lists and totals read.</summary>
    private async Task CopyDetailsAsync(EntryRulesChange change)
    {
        if (change.Event is not null || change.Sessions is not null || change.Zones is not null || change.CallOff)
        {
            await campaigns.PutDetailsAsync(Slug, _saved.GetCurrent(), _saved.Revision, CancellationToken.None);
        }
    }

    private Task NotifyAllAsync()
    {
        RemoveExpiredObservers();
        return Task.WhenAll(_observers.Keys.ToList().Select(NotifyAsync));
    }

    private async Task NotifyAsync(IEntryRulesObserver observer)
    {
        try
        {
            await observer.OnChangedAsync(Slug, _saved).WaitAsync(s_notificationTimeout, TimeProvider.System);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The silo has probably stopped. If not, it gets the change when it renews its subscription.
            _observers.Remove(observer);
            LogNotNotified(exception, Slug);
        }
    }

    private void RemoveExpiredObservers()
    {
        var now = time.GetUtcNow();
        foreach (var expired in _observers.Where(subscription => subscription.Value < now).ToList())
        {
            _observers.Remove(expired.Key);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Debug,
        Message = "A silo was not notified of the new rules of campaign {Campaign}."
    )]
    private partial void LogNotNotified(Exception exception, string campaign);
}
