namespace Actors.Tallying;

/// <inheritdoc cref="IReaderDirectoryGrain"/>
[CampaignPlacement]
[GrainType("readerdirectory")]
internal sealed class ReaderDirectoryGrain(CampaignStore store, ITallyLog tallyLog, PageFeed feed, TimeProvider time)
    : Grain,
        IReaderDirectoryGrain,
        IMovesWithCampaign,
        IGrainMigrationParticipant
{
    private const int MaxContacts = 10_000;
    private const string MigratedContactsKey = "actors.tallying.contacts";

    private static readonly TimeSpan s_firstSaveDelay = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_saveInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_lastSaveTimeout = TimeSpan.FromSeconds(2);

    private readonly OnlineReaders _online = new(time);
    private readonly Dictionary<Guid, ReaderContact> _contacts = [];
    private readonly HashSet<Guid> _readersWithUnsavedContact = [];
    private IGrainTimer? _saveTimer;
    private Task _save = Task.CompletedTask;

    private string Slug => this.GetId();

    string? IMovesWithCampaign.Campaign => Slug;

    /// <summary>Takes the contacts to the next silo, because offline readers do not report again.</summary>
    void IGrainMigrationParticipant.OnDehydrate(IDehydrationContext dehydrationContext) =>
        dehydrationContext.TryAddValue(MigratedContactsKey, _contacts.Values.ToArray());

    void IGrainMigrationParticipant.OnRehydrate(IRehydrationContext rehydrationContext)
    {
        rehydrationContext.TryGetValue(MigratedContactsKey, out ReaderContact[]? contacts);
        foreach (var contact in contacts ?? [])
        {
            _contacts[contact.Reader] = contact;
        }
    }

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        feed.Start(Slug);
        return Task.CompletedTask;
    }

    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        feed.Stop();
        await SaveContactsAsync();

        // A stopping process closes its database next. The wait is short, because a move must work during an outage.
        await _save
            .WaitAsync(s_lastSaveTimeout, TimeProvider.System, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
    }

    public Task<GossipTargets> ReportAsync(ReaderContact contact, string silo)
    {
        RecordContact(contact);
        var ownSilo = GrainContext.Address.SiloAddress!.ToParsableString();
        return Task.FromResult(_online.Report(contact.Reader, silo, ownSilo));
    }

    public Task ForgetAsync(Guid reader)
    {
        _contacts.Remove(reader);
        _readersWithUnsavedContact.Remove(reader);
        _online.Remove(reader);
        tallyLog.GetTail(Slug).Clear();
        return Task.CompletedTask;
    }

    public Task OnGossipAsync(ImmutableArray<TallyEvent> events)
    {
        tallyLog.GetTail(Slug).Announce(events);
        return Task.CompletedTask;
    }

    public Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId) =>
        feed.WatchAsync(subscription, knownActivationId);

    public Task UnwatchAsync(PageSubscription subscription)
    {
        feed.Unwatch(subscription);
        return Task.CompletedTask;
    }

    public Task NotifyConfigurationAsync()
    {
        feed.NotifyConfiguration();
        return Task.CompletedTask;
    }

    public Task<ImmutableArray<ReaderContact>> ReadContactsAsync() =>
        Task.FromResult<ImmutableArray<ReaderContact>>([.. _contacts.Values]);

    private void RecordContact(ReaderContact contact)
    {
        var shouldUpdate = _contacts.TryGetValue(contact.Reader, out var known)
            ? known.At <= contact.At && known != contact
            : _contacts.Count < MaxContacts;
        if (shouldUpdate)
        {
            _contacts[contact.Reader] = contact;
            _readersWithUnsavedContact.Add(contact.Reader);
            _saveTimer ??= this.RegisterGrainTimer(SaveContactsAsync, s_firstSaveDelay, s_saveInterval);
        }
    }

    private Task SaveContactsAsync()
    {
        if (_readersWithUnsavedContact.Count == 0)
        {
            _saveTimer?.Dispose();
            _saveTimer = null;
            return Task.CompletedTask;
        }

        // If the write fails, only the readers' "last seen" times are out of date.
        _save = store.SaveContactsAsync(Slug, [.. _readersWithUnsavedContact.Select(reader => _contacts[reader])]);
        _save.Ignore();
        _readersWithUnsavedContact.Clear();
        return Task.CompletedTask;
    }
}
