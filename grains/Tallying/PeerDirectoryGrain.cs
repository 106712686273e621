namespace Actors.Tallying;

/// <inheritdoc cref="IPeerDirectoryGrain"/>
[CampaignPlacement]
[GrainType("peerdirectory")]
internal sealed class PeerDirectoryGrain(CampaignStore store, TimeProvider time) : Grain, IPeerDirectoryGrain
{
    private const int MaxPhones = 2_000;
    private const int MaxPhonesPerReader = 50;
    private const int MaxProposedPeers = 16;
    private const int MaxQueuedSignals = 32;

    /// <summary>
    /// How many phones of the same reader can be suggested as peers. Anyone with a reader's URL can register fake
    /// phones, which must not crowd out the real ones.
    /// </summary>
    private const int MaxProposedPeersPerReader = 3;
    private const int MaxQueuedSignalsPerReader = 4;

    /// <summary>
    /// The maximum length of the list of revoked readers. The list must fit in one message, because phones forward it
    /// to each other.
    /// </summary>
    private const int MaxRevokedReaders = 2_000;

    /// <summary>How long a phone stays listed after its last report. Phones report every 10 seconds.</summary>
    private static readonly TimeSpan s_phoneTimeout = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromSeconds(5);

    private readonly Dictionary<Guid, OnlinePhone> _phones = [];
    private ImmutableArray<Guid> _revokedReaders = [];
    private DateTimeOffset _refreshedAt;

    public async Task<PeerReportResult> ReportAsync(PeerReport report)
    {
        var now = time.GetUtcNow();
        if ((now - _refreshedAt).Duration() >= s_refreshInterval)
        {
            await RefreshAsync(now);
        }

        foreach (var call in report.Calls)
        {
            if (_phones.TryGetValue(call.Phone, out var called) && CanQueueSignal(called, report))
            {
                called.QueuedSignals[report.Phone] = call with { Phone = report.Phone, Reader = report.Reader };
            }
        }

        _phones.Remove(report.Phone, out var before);
        var proposed = ProposePeers(report);
        if (HasRoomForPhone(report.Reader))
        {
            _phones[report.Phone] = new OnlinePhone(report.Reader, report.Network, now + s_phoneTimeout, []);
        }

        return new(proposed, before is null ? [] : [.. before.QueuedSignals.Values], _revokedReaders);
    }

    private static bool CanQueueSignal(OnlinePhone recipient, PeerReport caller)
    {
        if (recipient.QueuedSignals.ContainsKey(caller.Phone))
        {
            return true;
        }

        var countForReader = recipient.QueuedSignals.Values.Count(call => call.Reader == caller.Reader);
        return recipient.QueuedSignals.Count < MaxQueuedSignals && countForReader < MaxQueuedSignalsPerReader;
    }

    /// <summary>
    /// Returns whether another phone of this reader can be registered. A reader's first phone is accepted even if the
    /// directory is full. This cannot be abused, because only staff can create readers.
    /// </summary>
    private bool HasRoomForPhone(Guid reader)
    {
        var countForReader = _phones.Values.Count(phone => phone.Reader == reader);
        return countForReader == 0 || (countForReader < MaxPhonesPerReader && _phones.Count < MaxPhones);
    }

    /// <summary>Chooses the phones that the caller should connect to.</summary>
    /// <remarks>
    /// Phones are ranked by three rules, in this order. Phones on the caller's network come first. Each reader gets one
    /// phone before any reader gets a second. Phones that follow the caller in ID order come first, which links all
    /// phones in a ring.
    /// </remarks>
    private ImmutableArray<Guid> ProposePeers(PeerReport caller)
    {
        var ring = _phones
            .Select(other => (Id: other.Key, other.Value.Reader, IsRemote: other.Value.Network != caller.Network))
            .OrderBy(other => (other.IsRemote, other.Id < caller.Phone, other.Id));
        var shares = ring.GroupBy(other => other.Reader)
            .SelectMany(phones => phones.Take(MaxProposedPeersPerReader).Index());
        var roundRobin = shares.OrderBy(share =>
            (share.Item.IsRemote, share.Index, share.Item.Id < caller.Phone, share.Item.Id)
        );
        return [.. roundRobin.Take(MaxProposedPeers).Select(share => share.Item.Id)];
    }

    private async Task RefreshAsync(DateTimeOffset now)
    {
        var readers = await store.ListReadersAsync(this.GetId(), CancellationToken.None);
        _revokedReaders =
        [
            .. readers
                .Where(reader => !reader.Tally || ReaderRules.GetValidityStatus(reader, now) == ReaderStatus.Expired)
                .OrderByDescending(reader => reader.ValidityEnd ?? DateTimeOffset.MaxValue)
                .Take(MaxRevokedReaders)
                .Select(reader => ReaderRules.GetPublicId(reader.Id))
                .Order(),
        ];
        _refreshedAt = now;
        foreach (var (phone, _) in _phones.Where(phone => phone.Value.Until < now).ToList())
        {
            _phones.Remove(phone);
        }
    }

    /// <summary>A phone that is online. It is removed unless it reports again before <c>Until</c>.</summary>
    /// <param name="QueuedSignals">
    /// The signalling messages waiting for this phone, by sender ID. Only each sender's latest message is kept.
    /// </param>
    private sealed record OnlinePhone(
        Guid Reader,
        string Network,
        DateTimeOffset Until,
        Dictionary<Guid, PeerCall> QueuedSignals
    );
}
