using System.Threading.RateLimiting;

namespace Actors.Api.Limits;

/// <summary>Rate-limits attempts to guess secrets such as tokens, PINs and codes.</summary>
/// <remarks>
/// A client with too many wrong guesses is blocked. In addition, many wrong guesses about one record, such as a permit,
/// delay all further guesses about it by up to two seconds. They are delayed rather than blocked, so that an attacker
/// cannot lock out the record's owner.
/// </remarks>
public sealed class GuessLimiter(
    AttemptCounter counter,
    LimitsOptions limits,
    TimeProvider time,
    AuditTrail? audit = null
) : IDisposable
{
    /// <summary>
    /// How many guesses from one client are evaluated concurrently. Without this limit, a burst of guesses could all
    /// pass the rate limit before the first failure is counted.
    /// </summary>
    private const int MaxConcurrentAttempts = 4;
    private const int MaxQueuedAttempts = 1_000;

    /// <summary>
    /// How many wrong guesses about one record, such as a permit, are allowed before further guesses about it are
    /// delayed.
    /// </summary>
    private const int FailuresBeforeDelay = 5;
    private static readonly TimeSpan s_delayPerFailure = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_maxDelay = TimeSpan.FromSeconds(2);

    private readonly KeyedLimiter<string> _concurrency = new(() =>
        new ConcurrencyLimiter(new() { PermitLimit = MaxConcurrentAttempts, QueueLimit = MaxQueuedAttempts })
    );

    public void Dispose() => _concurrency.Dispose();

    /// <summary>Identifies the client for rate limiting: by its token, or else by its IP address.</summary>
    public Requester GetRequester(HttpContext http, GuessKind kind)
    {
        if (kind.ExemptScopes.Any(scope => Caller.HasScope(http.User, scope)))
        {
            return Requester.Trusted;
        }

        if (Caller.GetId(http.User) is { } token)
        {
            return new Requester("token " + token, limits.Misses, GetIpAddress(http));
        }

        var networks = ClientNetworks.List(http.Connection.RemoteIpAddress);
        return new Requester(networks[^1], limits.Misses, GetIpAddress(http)) { WiderNetworks = networks[..^1] };
    }

    /// <summary>
    /// Identifies an authenticated device for rate limiting by its own key, so that a new IP address does not reset
    /// its count.
    /// </summary>
    public Requester GetDeviceRequester(string key, HttpContext http) => new(key, limits.Misses, GetIpAddress(http));

    /// <summary>Evaluates a guess unless the requester is rate-limited, and records it if it is wrong.</summary>
    /// <param name="target">
    /// The id of the record that the guess is about, such as a permit. Repeated wrong guesses about it are slowed down.
    /// Pass null if the secret is too strong for a brute-force attack.
    /// </param>
    public async Task<GuessResult<T>> EvaluateAsync<T>(
        GuessKind kind,
        Requester requester,
        string? target,
        Func<Task<T>> evaluate,
        Func<T, bool> isFailedAttempt,
        CancellationToken cancellationToken
    )
    {
        if (requester.IsTrusted)
        {
            return new(RetryAfter: null, await evaluate());
        }

        var targetKind = kind.Name + "-about";
        if (target is not null)
        {
            var targetFailures = await counter.GetCountAsync(targetKind, target, cancellationToken);
            var excessFailures = targetFailures.EstimatedCount - FailuresBeforeDelay;
            if (excessFailures > 0)
            {
                RequestTimer.MarkAsLongRunning();
                var delay = excessFailures * s_delayPerFailure;
                await Task.Delay(delay < s_maxDelay ? delay : s_maxDelay, time, cancellationToken);
            }
        }

        using var lease = await _concurrency.AcquireAsync(requester.Key, cancellationToken);
        if (!lease.IsAcquired)
        {
            return new(s_maxDelay, default);
        }

        if (await GetRetryAfterAsync(kind, requester, cancellationToken) is { } retryAfter)
        {
            return new(retryAfter, default);
        }

        var result = await evaluate();
        if (isFailedAttempt(result))
        {
            await RecordFailureAsync(kind, requester, cancellationToken);
            if (target is not null)
            {
                await counter.AddAsync(targetKind, target, cancellationToken);
            }
        }

        return new(RetryAfter: null, result);
    }

    /// <summary>Returns how long the requester must wait, or null if it is not rate-limited.</summary>
    public async ValueTask<TimeSpan?> GetRetryAfterAsync(
        GuessKind kind,
        Requester requester,
        CancellationToken cancellationToken
    )
    {
        if (requester.IsTrusted)
        {
            return null;
        }

        TimeSpan? longest = null;
        foreach (var (key, limit) in requester.ListLimits())
        {
            var count = await counter.GetCountAsync(kind.Name, key, cancellationToken);
            if (count.EstimatedCount >= limit)
            {
                longest = new[] { longest, GetRetryAfter(count, limit) }.Max();
            }
        }

        return longest;
    }

    /// <summary>Counts a failed attempt and writes it to the audit log, unless the requester is trusted.</summary>
    public async ValueTask RecordFailureAsync(GuessKind kind, Requester requester, CancellationToken cancellationToken)
    {
        if (requester.IsTrusted)
        {
            return;
        }

        foreach (var (key, _) in requester.ListLimits())
        {
            await counter.AddAsync(kind.Name, key, cancellationToken);
        }

        if (audit is not null)
        {
            // The requester's key is either a name, such as "token abc", or an IP address. Only names contain a space,
            // and only they belong in the audit event's Who field.
            var who = requester.Key.Contains(' ', StringComparison.Ordinal) ? requester.Key : "";
            await audit.AddWrongGuessAsync(who, requester.Address, kind);
        }
    }

    /// <summary>
    /// Returns how long it takes until the number of recent failed attempts falls below the limit, rounded up to whole
    /// seconds.
    /// </summary>
    public static TimeSpan GetRetryAfter(AttemptTally count, int limit) =>
        TimeSpan.FromSeconds(
            1 + Math.Floor(count.GetWindowsUntilBelow(limit) * AttemptTable.WindowLength.TotalSeconds)
        );

    private static string GetIpAddress(HttpContext http) => http.Connection.RemoteIpAddress?.ToString() ?? "";
}
