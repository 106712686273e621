using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Threading.RateLimiting;
using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Limits;

/// <summary>Rate-limits attempts to guess secrets such as tokens, PINs and codes.</summary>
/// <remarks>
/// Only failed attempts count, and only against the requester that made them. Many failures against one target, such as
/// a member or a permit, delay responses for that target by up to two seconds but never lock it.
/// </remarks>
internal sealed class GuessLimiter(
    AttemptCounter counter,
    LimitsOptions limits,
    TimeProvider time,
    AuditTrail? audit = null
) : IDisposable
{
    /// <summary>Limits concurrency per requester, so that a burst cannot finish before it is counted.</summary>
    private const int MaxConcurrentAttempts = 4;
    private const int MaxQueuedAttempts = 1_000;

    /// <summary>The number of failed attempts against one target that cause no delay.</summary>
    private const int FailuresBeforeDelay = 5;
    private static readonly TimeSpan s_delayPerFailure = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_maxDelay = TimeSpan.FromSeconds(2);

    private readonly PartitionedRateLimiter<string> _concurrency = PartitionedRateLimiter.Create<string, string>(key =>
        RateLimitPartition.GetConcurrencyLimiter(key, static _ => new ConcurrencyLimiterOptions
        {
            PermitLimit = MaxConcurrentAttempts,
            QueueLimit = MaxQueuedAttempts,
        })
    );

    public void Dispose() => _concurrency.Dispose();

    /// <summary>Identifies the requester by its token, or else by its IP address.</summary>
    public Requester GetRequester(HttpContext http, GuessKind kind)
    {
        if (kind.Scopes.Any(scope => Caller.HasScope(http.User, scope)))
        {
            return Requester.Trusted;
        }

        var key = Caller.GetId(http.User) is { } token
            ? "token " + token
            : GetNetworkKey(http.Connection.RemoteIpAddress);
        return new Requester(key, limits.Misses, GetIpAddress(http));
    }

    /// <summary>Identifies the requester by its reader, so that changing IP address does not reset the limit.</summary>
    public Requester GetReaderRequester(Guid reader, HttpContext http) =>
        new($"reader {reader:N}", limits.Misses, GetIpAddress(http));

    /// <summary>Evaluates a guess unless the requester is rate-limited, and records it if it is wrong.</summary>
    /// <param name="target">
    /// The target, if it has few enough possible values for a brute-force attack, such as one permit. Otherwise null.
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
            return new(Wait: null, await evaluate());
        }

        var targetKind = kind.Name + "-about";
        if (target is not null)
        {
            var targetFailures = await counter.CountAsync(targetKind, target, cancellationToken);
            var excessFailures = targetFailures.Value - FailuresBeforeDelay;
            if (excessFailures > 0)
            {
                var delay = excessFailures * s_delayPerFailure;
                await Task.Delay(delay < s_maxDelay ? delay : s_maxDelay, time, cancellationToken);
            }
        }

        using var lease = await _concurrency.AcquireAsync(requester.Key, permitCount: 1, cancellationToken);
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

        return new(Wait: null, result);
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

        var count = await counter.CountAsync(kind.Name, requester.Key, cancellationToken);
        return count.Value >= requester.Limit ? GetRetryAfter(count, requester.Limit) : null;
    }

    /// <summary>Counts a failed attempt and writes it to the audit log, unless the requester is trusted.</summary>
    public async ValueTask RecordFailureAsync(GuessKind kind, Requester requester, CancellationToken cancellationToken)
    {
        if (requester.IsTrusted)
        {
            return;
        }

        await counter.AddAsync(kind.Name, requester.Key, cancellationToken);
        if (audit is not null)
        {
            // A key without a space is an IP address, which is not an identity.
            var who = requester.Key.Contains(' ', StringComparison.Ordinal) ? Masking.MaskSecrets(requester.Key) : "";
            await audit.AddFailedAttemptAsync(
                new AuditEvent(who, requester.Address, $"guess {kind.Name}", About: "", Outcome: "wrong")
            );
        }
    }

    /// <summary>Returns the time until the count falls below the limit, rounded up to the next second.</summary>
    public static TimeSpan GetRetryAfter(AttemptTally count, int limit) =>
        TimeSpan.FromSeconds(1 + Math.Floor(count.WindowsUntilBelow(limit) * AttemptTable.Window.TotalSeconds));

    private static string GetIpAddress(HttpContext http) => http.Connection.RemoteIpAddress?.ToString() ?? "";

    /// <summary>
    /// Returns the rate limit key of an IP address. For IPv6 it is the /64 prefix, because one client controls all
    /// addresses in it.
    /// </summary>
    public static string GetNetworkKey(IPAddress? address)
    {
        if (address is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv4MappedToIPv6: false })
        {
            var bytes = address.GetAddressBytes();
            Array.Clear(bytes, 8, 8);
            return new IPAddress(bytes).ToString();
        }

        return (address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address)?.ToString() ?? "unknown";
    }
}

/// <summary>The party whose failed attempts are counted.</summary>
/// <param name="Key">Identifies a token, a reader, a terminal or an IP address.</param>
/// <param name="Limit">The number of failed attempts in ten minutes after which requests are rejected.</param>
/// <param name="Address">The IP address for the audit log, or empty.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Requester(string Key, int Limit, string Address = "")
{
    /// <summary>A caller with one of the <see cref="GuessKind.Scopes"/>. It is never rate-limited.</summary>
    public static readonly Requester Trusted = new("trusted", int.MaxValue);

    public bool IsTrusted => Limit == int.MaxValue;
}

/// <summary>The result of a rate-limited attempt.</summary>
/// <param name="Wait">How long to wait before a retry if the attempt was rejected; null if it was evaluated.</param>
/// <param name="Problem">Why the attempt was rejected; null for the default, too many failed attempts.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct GuessResult<T>(TimeSpan? Wait, T? Value, Problem? Problem = null);

/// <summary>A category of guessable secrets. The rate limit applies to the category, not to each secret.</summary>
/// <param name="Scopes">Tokens with one of these scopes are exempt from the limit.</param>
internal sealed record GuessKind(string Name, params string[] Scopes)
{
    public static readonly GuessKind Tokens = new("tokens");
    public static readonly GuessKind UserTokens = new("user-tokens", Auth.Scopes.PushUser);
    public static readonly GuessKind Readers = new("readers", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);
    public static readonly GuessKind Campaigns = new("campaigns", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);

    /// <summary>Short codes of certificates, typed at a reader.</summary>
    public static readonly GuessKind Codes = new("codes", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);
    public static readonly GuessKind Pins = new("pins", Auth.Scopes.PrintFileSend);

    /// <summary>PINs of files, typed at a terminal.</summary>
    public static readonly GuessKind TerminalPins = new("terminal-pins");
    public static readonly GuessKind QrTokens = new("qr-tokens", Auth.Scopes.PrintFileSend);
    public static readonly GuessKind Terminals = new("terminals");

    /// <summary>Pairing codes of kiosks that have no token yet. Every request for a code counts as a failure.</summary>
    public static readonly GuessKind Pairings = new("pairings", Auth.Scopes.PrintTerminalService);
    public static readonly GuessKind Members = new(
        "members",
        Auth.Scopes.PrintFileSend,
        Auth.Scopes.PrintUserCreate,
        Auth.Scopes.PrintUserUpdate,
        Auth.Scopes.PrintUserDelete
    );

    /// <summary>Numbers of work permits and the birth dates of their holders.</summary>
    public static readonly GuessKind Permits = new(
        "permits",
        Auth.Scopes.PermitsRead,
        Auth.Scopes.PermitsWrite,
        Auth.Scopes.PermitsAdmin
    );
    public static readonly GuessKind Meetings = new("meetings", Auth.Scopes.MeetingsRead, Auth.Scopes.MeetingsWrite);
}

/// <summary>Counts failed attempts in a sliding window, both in this process and in cluster-wide grains.</summary>
/// <remarks>
/// Only rate-limited operations wait for the grains. If the grains do not respond, the local count still applies, so an
/// outage does not disable the limit.
/// </remarks>
/// <param name="cluster">The grain factory, or null in single-node mode.</param>
internal sealed class AttemptCounter(TimeProvider time, IGrainFactory? cluster = null)
{
    private const int MaxGuessers = 100_000;
    private static readonly TimeSpan s_grainTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly AttemptTable _local = new(time, MaxGuessers);

    /// <summary>Returns the higher of the local and the cluster-wide count.</summary>
    /// <param name="guesser">The requester's key, or null for the total of all requesters.</param>
    public async ValueTask<AttemptTally> CountAsync(string kind, string? guesser, CancellationToken cancellationToken)
    {
        AttemptTally local;
        lock (_lock)
        {
            local = _local.Count($"{kind} {guesser}");
        }

        var shared = await TryCallAsync(kind, guesser, grain => grain.CountAsync(guesser ?? ""), cancellationToken);
        return shared?.Value >= local.Value ? shared : local;
    }

    /// <summary>Adds a failed attempt to the local and the cluster-wide count.</summary>
    /// <param name="guesser">The requester's key, or null for the total of all requesters.</param>
    public async ValueTask AddAsync(string kind, string? guesser, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            _local.Add($"{kind} {guesser}", isPinned: guesser is null);
        }

        await TryCallAsync(
            kind,
            guesser,
            async grain =>
            {
                await grain.AddAsync(guesser ?? "");
                return true;
            },
            cancellationToken
        );
    }

    private async ValueTask<T?> TryCallAsync<T>(
        string kind,
        string? guesser,
        Func<IAttemptCounterGrain, Task<T>> call,
        CancellationToken cancellationToken
    )
    {
        if (cluster is null)
        {
            return default;
        }

        try
        {
            var grain = cluster.GetAttemptCounterGrain(kind, guesser);
            return await call(grain).WaitAsync(s_grainTimeout, time, cancellationToken);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return default;
        }
    }
}

/// <summary>Registers the <see cref="GuessLimiter"/> and applies it to endpoints.</summary>
internal static class LimitExtensions
{
    public static void AddAttemptLimits(this IServiceCollection services)
    {
        var isSingleNode = services.Find<ConnectionStringsOptions>().Actors is null;
        services.AddSingleton(provider => new AttemptCounter(
            provider.GetRequiredService<TimeProvider>(),
            isSingleNode ? null : provider.GetRequiredService<IGrainFactory>()
        ));
        services.AddSingleton<GuessLimiter>();
    }

    /// <summary>
    /// Counts each response with the <paramref name="miss"/> problem as a failed attempt, and replaces it with 429 once
    /// the limit is reached. Successful requests are never blocked, because all phones at a door share one IP address.
    /// </summary>
    public static TBuilder LimitAttempts<TBuilder>(this TBuilder builder, GuessKind kind, Problem miss)
        where TBuilder : IEndpointConventionBuilder =>
        builder
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .AddEndpointFilter(
                async (context, next) =>
                {
                    object? result;
                    try
                    {
                        result = await next(context);
                    }
                    catch (ProblemException exception) when (exception.Problem == miss)
                    {
                        result = miss.ToResult(exception.Detail);
                    }

                    var isMiss =
                        result is ProblemHttpResult problem
                        && problem.ProblemDetails.Extensions.TryGetValue("code", out var code)
                        && miss.Code.Equals(code);
                    if (isMiss && await context.HttpContext.CountFailedAttemptAsync(kind) is { } wait)
                    {
                        return context.HttpContext.TooManyAttempts(wait);
                    }

                    return result;
                }
            );

    /// <summary>Counts a failed attempt, unless the caller is already rate-limited.</summary>
    /// <returns>How long a rate-limited caller must wait, otherwise null.</returns>
    public static async ValueTask<TimeSpan?> CountFailedAttemptAsync(this HttpContext context, GuessKind kind)
    {
        var limiter = context.RequestServices.GetRequiredService<GuessLimiter>();
        var requester = limiter.GetRequester(context, kind);
        if (await limiter.GetRetryAfterAsync(kind, requester, context.RequestAborted) is { } wait)
        {
            return wait;
        }

        await limiter.RecordFailureAsync(kind, requester, context.RequestAborted);
        return null;
    }

    public static IResult TooManyAttempts(this HttpContext context, TimeSpan wait, Problem? problem = null)
    {
        context.SetRetryAfter(wait);
        return (problem ?? Problem.TooManyAttempts).ToResult();
    }

    public static void SetRetryAfter(this HttpContext context, TimeSpan? wait)
    {
        if (wait is { } known)
        {
            context.Response.Headers.RetryAfter = ((long)Math.Ceiling(known.TotalSeconds)).ToString(
                CultureInfo.InvariantCulture
            );
        }
    }
}
