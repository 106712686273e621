namespace Actors.Tallying;

/// <inheritdoc cref="IReaderDirectoryGrain"/>
[CampaignPlacement]
internal sealed class ReaderDirectoryGrain(CampaignStore store, TimeProvider time) : Grain, IReaderDirectoryGrain
{
    private const int MaxContacts = 10_000;

    /// <summary>
    /// How long a silo stays listed after its last report. Silos report every 3 seconds, so a few reports can be lost.
    /// </summary>
    private static readonly TimeSpan s_siloTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_saveInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_notificationInterval = TimeSpan.FromMilliseconds(250);

    private readonly Dictionary<Guid, (ReaderNode Node, DateTimeOffset Until)> _silos = [];
    private readonly Dictionary<Guid, ReaderContact> _contacts = [];
    private readonly HashSet<Guid> _readersWithUnsavedContact = [];
    private DateTimeOffset _contactsSavedAt;
    private bool _hasConfigurationChanged;
    private bool _isNotifying;

    public Task<ImmutableArray<ReaderNode>> ReportAsync(ReaderReport report)
    {
        var now = time.GetUtcNow();
        _silos[report.Node] = (new ReaderNode(report.Node, report.Readers), now + s_siloTimeout);
        foreach (var contact in report.Contacts)
        {
            var shouldUpdate = _contacts.TryGetValue(contact.Reader, out var known)
                ? known.At <= contact.At && known != contact
                : _contacts.Count < MaxContacts;
            if (shouldUpdate)
            {
                _contacts[contact.Reader] = contact;
                _readersWithUnsavedContact.Add(contact.Reader);
            }
        }

        if (_readersWithUnsavedContact.Count > 0 && now - _contactsSavedAt >= s_saveInterval)
        {
            // Do not await the write, because silos must be able to register while the database is down. If it fails,
            // only the readers' "last seen" times are out of date.
            store
                .SaveContactsAsync(this.GetId(), [.. _readersWithUnsavedContact.Select(reader => _contacts[reader])])
                .Ignore();
            _readersWithUnsavedContact.Clear();
            _contactsSavedAt = now;
        }

        return Task.FromResult(GetRegisteredSilos(now));
    }

    /// <inheritdoc/>
    /// <remarks>
    /// An import can change thousands of certificates. The first notification is sent at once, and those that follow
    /// within a short time are combined.
    /// </remarks>
    public async Task NotifyConfigurationAsync()
    {
        _hasConfigurationChanged = true;
        if (_isNotifying)
        {
            return;
        }

        _isNotifying = true;
        try
        {
            while (_hasConfigurationChanged)
            {
                _hasConfigurationChanged = false;
                foreach (var node in GetRegisteredSilos(time.GetUtcNow()))
                {
                    GrainFactory.GetReaderGrain(node.Readers[0]).OnConfigurationChangedAsync().Ignore();
                }

                await Task.Delay(s_notificationInterval, TimeProvider.System);
            }
        }
        finally
        {
            _isNotifying = false;
        }
    }

    public Task<ImmutableArray<ReaderContact>> ReadContactsAsync() =>
        Task.FromResult<ImmutableArray<ReaderContact>>([.. _contacts.Values]);

    private ImmutableArray<ReaderNode> GetRegisteredSilos(DateTimeOffset now)
    {
        foreach (var (id, node) in _silos)
        {
            if (node.Until < now || node.Node.Readers.IsEmpty)
            {
                _silos.Remove(id);
            }
        }

        return [.. _silos.Values.Select(node => node.Node)];
    }
}
