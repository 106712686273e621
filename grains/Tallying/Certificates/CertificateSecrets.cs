using System.Collections.Concurrent;

namespace Actors.Tallying;

/// <summary>Caches campaign secrets for the lifetime of the process, because a secret never changes.</summary>
public sealed class CertificateSecrets(IGrainFactory grains)
{
    private readonly ConcurrentDictionary<string, CertificateSecret> _cache = new(StringComparer.Ordinal);

    /// <summary>Returns a campaign's secret, or null if the campaign does not exist.</summary>
    public async ValueTask<CertificateSecret?> FindAsync(string campaign)
    {
        if (_cache.TryGetValue(campaign, out var cached))
        {
            return cached;
        }

        if (await grains.GetCampaignGrain(campaign).GetSecretAsync() is not { } secret)
        {
            return null;
        }

        return _cache.GetOrAdd(campaign, new CertificateSecret(secret));
    }
}
