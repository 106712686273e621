namespace Actors.Tallying;

/// <inheritdoc cref="IMetadataQuotaGrain"/>
[CampaignPlacement]
[GrainType("metadataquota")]
internal sealed class MetadataQuotaGrain(TimeProvider time, IOptions<TallyingOptions> options)
    : Grain,
        IMetadataQuotaGrain
{
    private static readonly TimeSpan s_window = TimeSpan.FromMinutes(1);

    private readonly Queue<(Guid Certificate, DateTimeOffset ExpiresAt)> _reads = [];
    private readonly HashSet<Guid> _certificates = [];

    public Task<TimeSpan?> AcquireAsync(Guid certificate)
    {
        var now = time.GetUtcNow();
        while (_reads.TryPeek(out var oldest) && (oldest.ExpiresAt <= now || oldest.ExpiresAt > now + s_window))
        {
            _certificates.Remove(_reads.Dequeue().Certificate);
        }

        if (!_certificates.Contains(certificate) && _reads.Count >= options.Value.MetadataReadsPerMinute)
        {
            return Task.FromResult<TimeSpan?>(_reads.Peek().ExpiresAt - now);
        }

        if (_certificates.Add(certificate))
        {
            _reads.Enqueue((certificate, now + s_window));
        }

        return Task.FromResult<TimeSpan?>(null);
    }
}
