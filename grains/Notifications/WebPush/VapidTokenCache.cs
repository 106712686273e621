using System.Collections.Concurrent;
using Lib.Net.Http.WebPush.Authentication;

namespace Actors.Notifications;

/// <summary>Caches one VAPID token (RFC 8292) per push service until shortly before it expires.</summary>
internal sealed class VapidTokenCache(TimeProvider time) : IVapidTokenCache
{
    /// <summary>Above this number, old tokens are dropped. The origins of the last hour then bound the cache.</summary>
    private const int MaxCachedTokens = 1_000;
    private static readonly TimeSpan s_renewalMargin = TimeSpan.FromHours(1);

    /// <summary>Apple allows one new token an hour.</summary>
    private static readonly TimeSpan s_minLifetime = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, CachedToken> _tokens = new(StringComparer.Ordinal);

    public string? Get(string audience) =>
        _tokens.TryGetValue(audience, out var entry) && entry.Expires - time.GetUtcNow() > s_renewalMargin
            ? entry.Token
            : null;

    public void Put(string audience, DateTimeOffset expiration, string token)
    {
        if (_tokens.Count >= MaxCachedTokens)
        {
            foreach (var (other, _) in _tokens)
            {
                EvictIfOld(other);
            }
        }

        _tokens[audience] = new(token, expiration, time.GetTimestamp());
    }

    public void Clear() => _tokens.Clear();

    /// <summary>
    /// Evicts a token that is at least an hour old, so that the next request signs a new one. A younger token stays,
    /// because a rejection may concern only one device, such as one that subscribed with another key.
    /// </summary>
    public void EvictIfOld(string audience)
    {
        if (_tokens.TryGetValue(audience, out var entry) && time.GetElapsedTime(entry.SignedAt) >= s_minLifetime)
        {
            _tokens.TryRemove(KeyValuePair.Create(audience, entry));
        }
    }

    private sealed record CachedToken(string Token, DateTimeOffset Expires, long SignedAt);
}
