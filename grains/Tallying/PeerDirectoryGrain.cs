namespace Actors.Tallying;

/// <inheritdoc cref="IPeerDirectoryGrain"/>
internal sealed class PeerDirectoryGrain(CampaignStore store, TimeProvider time) : Grain, IPeerDirectoryGrain
{
    private const int MaxPhones = 2_000;
    private const int MaxPhonesOfReader = 50;
    private const int MaxProposed = 16;
    private const int MaxWaitingCalls = 32;

    /// <summary>The list has to fit one message between two phones.</summary>
    private const int MaxRevoked = 2_000;

    /// <summary>A phone reports every 10 seconds; several reports may be late or lost.</summary>
    private static readonly TimeSpan s_lease = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan s_betweenReadings = TimeSpan.FromSeconds(5);

    private readonly Dictionary<Guid, Present> _phones = [];
    private ImmutableArray<Guid> _revoked = [];
    private DateTimeOffset _readAt;

    public async Task<PeerNews> ReportAsync(PeerReport report)
    {
        var now = time.GetUtcNow();
        if (now - _readAt >= s_betweenReadings)
        {
            await RefreshAsync(now);
        }

        foreach (var call in report.Calls)
        {
            if (_phones.TryGetValue(call.Phone, out var called) && called.Calls.Count < MaxWaitingCalls)
            {
                called.Calls[report.Phone] = call with { Phone = report.Phone };
            }
        }

        _phones.Remove(report.Phone, out var before);
        // each is proposed those that follow it in a ring, so that all phones of a network hang together however many they are
        ImmutableArray<Guid> proposed = [.. _phones
            .OrderBy(other => (other.Value.Network != report.Network, other.Key < report.Phone, other.Key)).Take(MaxProposed).Select(other => other.Key)];
        if (_phones.Count < MaxPhones && _phones.Values.Count(other => other.Reader == report.Reader) < MaxPhonesOfReader)
        {
            _phones[report.Phone] = new Present(report.Reader, report.Network, now + s_lease, []);
        }

        return new(proposed, before is null ? [] : [.. before.Calls.Values], _revoked);
    }

    private async Task RefreshAsync(DateTimeOffset now)
    {
        var readers = await store.ListReadersAsync(this.GetId(), CancellationToken.None);
        _revoked = [.. readers.Where(reader => !reader.Tally || ReaderRules.MayOpen(reader, now) == ReaderStatus.Expired)
            .OrderByDescending(reader => reader.ValidityEnd ?? DateTimeOffset.MaxValue).Take(MaxRevoked).Select(reader => ReaderRules.PublicId(reader.Id)).Order()];
        _readAt = now;
        foreach (var (phone, _) in _phones.Where(phone => phone.Value.Until < now).ToList())
        {
            _phones.Remove(phone);
        }
    }

    /// <param name="Calls">The newest of each caller.</param>
    private sealed record Present(Guid Reader, string Network, DateTimeOffset Until, Dictionary<Guid, PeerCall> Calls);
}
