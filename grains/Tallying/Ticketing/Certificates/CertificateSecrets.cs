using System.Collections.Concurrent;

namespace Actors.Tallying.Ticketing;

/// <summary>
/// Caches campaign secrets briefly. Anonymising a campaign replaces its secret, and deleting it removes it.
/// </summary>
public sealed class CertificateSecrets(IGrainFactory grains, TimeProvider time)
{
    private static readonly TimeSpan s_maxAge = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long a scan waits for a refresh. After that, using the cached secret is better than failing.
    /// </summary>
    private static readonly TimeSpan s_refreshTimeout = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<string, CachedSecret> _cache = new(StringComparer.Ordinal);

    /// <summary>Returns a campaign's secret, or null if the campaign does not exist.</summary>
    public async ValueTask<CertificateSecret?> FindAsync(string campaign)
    {
        if (!_cache.TryGetValue(campaign, out var cached))
        {
            return await LoadAsync(campaign);
        }

        if (time.GetElapsedTime(cached.CheckedAt) < s_maxAge)
        {
            return cached.Secret;
        }

        var refresh = LoadAsync(campaign);
        refresh.Ignore();
        try
        {
            return await refresh.WaitAsync(s_refreshTimeout, TimeProvider.System);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // Spare the next scans the wait. A refresh that is merely slow still updates the cache.
            _cache.TryUpdate(campaign, cached with { CheckedAt = time.GetTimestamp() }, cached);
            return cached.Secret;
        }
    }

    /// <summary>
    /// Drops a secret from this process's cache. Other processes notice a change at their next refresh.
    /// </summary>
    internal void Forget(string campaign) => _cache.TryRemove(campaign, out _);

    private async Task<CertificateSecret?> LoadAsync(string campaign)
    {
        var checkedAt = time.GetTimestamp();
        if (await grains.GetCampaignGrain(campaign).GetSecretAsync() is not { } bytes)
        {
            Forget(campaign);
            return null;
        }

        var secret = new CertificateSecret(bytes);
        _cache[campaign] = new CachedSecret(secret, checkedAt);
        return secret;
    }

    private sealed record CachedSecret(CertificateSecret Secret, long CheckedAt);
}
