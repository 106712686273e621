using System.Collections.Concurrent;
using Actors.Silo.Telemetry;

namespace Actors.Api.Auth;

/// <summary>
/// Tracks when each API token was last used. The times are kept in memory and saved every ten seconds, so that requests
/// do not wait for a database write.
/// </summary>
public sealed class TokenUses(TokenStore store, SecretMasker masker, TimeProvider time, ILogger<TokenUses> logger)
    : PeriodicService(TimeSpan.FromSeconds(10), time, logger)
{
    private readonly ConcurrentDictionary<string, (DateTimeOffset At, string What)> _unsavedUses = new(
        StringComparer.Ordinal
    );

    /// <summary>Records the request as the token's latest use, replacing any use that is not saved yet.</summary>
    /// <param name="tokenId">The token's ID, not its secret.</param>
    public void RecordUse(string tokenId, HttpRequest request) =>
        _unsavedUses[tokenId] = (Time.GetUtcNow(), $"{request.Method} {request.Path.Value}");

    /// <summary>
    /// Returns a copy of a stored token with the latest use that this process has seen but not saved yet.
    /// </summary>
    public ApiToken WithLatestUse(ApiToken token) =>
        _unsavedUses.TryGetValue(token.Id, out var use)
            ? token with
            {
                UsedAt = use.At,
                UsedFor = ColumnText.Truncate(masker.MaskSecrets(use.What)),
            }
            : token;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await FanOut.ForEachSequentiallyAsync(
            _unsavedUses.ToArray(),
            async use =>
            {
                await store.RecordUseAsync(
                    use.Key,
                    use.Value.At,
                    masker.MaskSecrets(use.Value.What),
                    cancellationToken
                );
                _unsavedUses.TryRemove(use);
            },
            cancellationToken
        );
    }
}
