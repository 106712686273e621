using System.Collections.Concurrent;
using Lib.Net.Http.WebPush.Authentication;

namespace Actors.Notifications;

/// <summary>Caches one VAPID token (RFC 8292) per push service until shortly before it expires.</summary>
internal sealed class VapidTokenCache(TimeProvider time) : IVapidTokenCache
{
    private const int MaxCachedTokens = 1_000;
    private static readonly TimeSpan s_renewalMargin = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, (string Token, DateTimeOffset Expires)> _tokens = new(
        StringComparer.Ordinal
    );

    public string? Get(string audience) =>
        _tokens.TryGetValue(audience, out var entry) && entry.Expires - time.GetUtcNow() > s_renewalMargin
            ? entry.Token
            : null;

    public void Put(string audience, DateTimeOffset expiration, string token)
    {
        if (_tokens.Count >= MaxCachedTokens)
        {
            _tokens.Clear();
        }

        _tokens[audience] = (token, expiration);
    }

    public void Clear() => _tokens.Clear();

    /// <summary>Evicts a token that the push service rejected, so that the next request signs a new one.</summary>
    public void Evict(string audience) => _tokens.TryRemove(audience, out _);
}
