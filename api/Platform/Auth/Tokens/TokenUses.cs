using System.Collections.Concurrent;

namespace Actors.Api.Auth;

/// <summary>
/// Tracks when each API token was last used. The times are kept in memory and saved every ten seconds, so that requests
/// do not wait for a database write.
/// </summary>
public sealed class TokenUses(TokenStore store, TimeProvider time, ILogger<TokenUses> logger)
    : PeriodicService(TimeSpan.FromSeconds(10), time, logger)
{
    private readonly ConcurrentDictionary<string, (DateTimeOffset At, string What)> _unsavedUses = new(
        StringComparer.Ordinal
    );

    /// <summary>Records the request as the token's latest use, replacing any use that is not saved yet.</summary>
    /// <remarks>It keeps the route, because a path can contain a secret or identify a person who is erased.</remarks>
    /// <param name="tokenId">The token's ID, not its secret.</param>
    public void RecordUse(string tokenId, HttpRequest request)
    {
        var route = (request.HttpContext.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText;
        _unsavedUses[tokenId] = (Time.GetUtcNow(), ColumnText.Truncate($"{request.Method} {route}"));
    }

    /// <summary>
    /// Returns a copy of a stored token with the latest use that this process has seen but not saved yet.
    /// </summary>
    public ApiToken WithLatestUse(ApiToken token) =>
        _unsavedUses.TryGetValue(token.Id, out var use) ? token with { UsedAt = use.At, UsedFor = use.What } : token;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await FanOut.ForEachSequentiallyAsync(
            _unsavedUses.ToArray(),
            async use =>
            {
                await store.RecordUseAsync(use.Key, use.Value.At, use.Value.What, cancellationToken);
                _unsavedUses.TryRemove(use);
            },
            cancellationToken
        );
    }
}
