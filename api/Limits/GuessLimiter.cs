using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Threading.RateLimiting;
using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Limits;

/// <summary>
/// The limiter of everything that can be guessed. Only wrong guesses count, and only against whoever made them: what many
/// strangers do to one member or one permit makes answers about it slower, by two seconds at most, and locks nobody out.
/// </summary>
internal sealed class GuessLimiter(
    AttemptCounter counter,
    LimitsOptions limits,
    TimeProvider time,
    AuditTrail? audit = null
) : IDisposable
{
    /// <summary>Guesses of one asker that are judged at once: a flood cannot be over before it is counted.</summary>
    private const int AtOnce = 4;
    private const int MaxWaiting = 1_000;

    /// <summary>Wrong guesses about one thing that are nothing unusual.</summary>
    private const int Unhurried = 5;
    private static readonly TimeSpan SlowerEach = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Slowest = TimeSpan.FromSeconds(2);

    private readonly PartitionedRateLimiter<string> _turns = PartitionedRateLimiter.Create<string, string>(asker =>
        RateLimitPartition.GetConcurrencyLimiter(asker, static _ => new ConcurrencyLimiterOptions
        {
            PermitLimit = AtOnce,
            QueueLimit = MaxWaiting,
        })
    );

    public void Dispose() => _turns.Dispose();

    /// <summary>The token of a request, or else the address it comes from.</summary>
    public Asker AskerOf(HttpContext http, GuessKind kind) =>
        kind.Scopes.Any(scope => Caller.HasScope(http.User, scope)) ? Asker.Trusted
        : Caller.IdOf(http.User) is { } token ? new Asker("token " + token, limits.Misses, AddressOf(http))
        : new Asker(Network(http.Connection.RemoteIpAddress), limits.Misses, AddressOf(http));

    /// <summary>A reader: who guesses through it has its key, wherever the phone is.</summary>
    public Asker ReaderOf(Guid reader, HttpContext http) => new($"reader {reader:N}", limits.Misses, AddressOf(http));

    /// <summary>Has a guess judged, unless there were too many; a wrong one is counted.</summary>
    /// <param name="about">Of what there are few enough answers to try them all, such as one permit; or null.</param>
    public async Task<Guess<T>> JudgeAsync<T>(
        GuessKind kind,
        Asker asker,
        string? about,
        Func<Task<T>> ask,
        Func<T, bool> isFailedAttempt,
        CancellationToken cancellationToken
    )
    {
        if (asker.IsTrusted)
        {
            return new(Wait: null, await ask());
        }

        var tried = kind.Name + "-about";
        if (
            about is not null
            && (await counter.CountAsync(tried, about, cancellationToken)).Value - Unhurried
                is > 0
                    and var failedAttempts
        )
        {
            await Task.Delay(
                failedAttempts * SlowerEach < Slowest ? failedAttempts * SlowerEach : Slowest,
                time,
                cancellationToken
            );
        }

        using var turn = await _turns.AcquireAsync(asker.Key, permitCount: 1, cancellationToken);
        if ((turn.IsAcquired ? await WaitAsync(kind, asker, cancellationToken) : Slowest) is { } wait)
        {
            return new(wait, default);
        }

        var answer = await ask();
        if (isFailedAttempt(answer))
        {
            await CountAsync(kind, asker, cancellationToken);
            if (about is not null)
            {
                await counter.AddAsync(tried, about, cancellationToken);
            }
        }

        return new(Wait: null, answer);
    }

    public async ValueTask<TimeSpan?> WaitAsync(GuessKind kind, Asker asker, CancellationToken cancellationToken) =>
        !asker.IsTrusted
        && await counter.CountAsync(kind.Name, asker.Key, cancellationToken) is var count
        && count.Value >= asker.Limit
            ? Until(count, asker.Limit)
            : null;

    public async ValueTask CountAsync(GuessKind kind, Asker asker, CancellationToken cancellationToken)
    {
        if (!asker.IsTrusted)
        {
            await counter.AddAsync(kind.Name, asker.Key, cancellationToken);
            // an address says where somebody is, not who
            var who = asker.Key.Contains(' ', StringComparison.Ordinal) ? Masking.Keys(asker.Key) : "";
            await (
                audit?.AddProblemAsync(
                    new AuditEvent(who, asker.Address, $"guess {kind.Name}", About: "", Outcome: "wrong")
                ) ?? Task.CompletedTask
            );
        }
    }

    public static TimeSpan Until(AttemptTally count, int limit) =>
        TimeSpan.FromSeconds(1 + Math.Floor(count.WindowsUntilBelow(limit) * AttemptTable.Window.TotalSeconds));

    private static string AddressOf(HttpContext http) => http.Connection.RemoteIpAddress?.ToString() ?? "";

    /// <summary>An IPv4 address; of IPv6 the first 64 bits, since whoever has one address has all of those.</summary>
    public static string Network(IPAddress? address)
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

/// <summary>Who guesses, and how often he may be wrong in ten minutes.</summary>
/// <param name="Key">A token, a reader, a terminal or an address.</param>
/// <param name="Limit">Wrong guesses after which he is refused.</param>
/// <param name="Address">Where he is, for the security log; or empty.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Asker(string Key, int Limit, string Address = "")
{
    /// <summary>Somebody with a token whose scope is the kind's: never refused.</summary>
    public static readonly Asker Trusted = new("trusted", int.MaxValue);

    public bool IsTrusted => Limit == int.MaxValue;
}

/// <summary>What came of a guess.</summary>
/// <param name="Wait">How long to wait, when it was not judged.</param>
/// <param name="Problem">Why it was not judged; null for too many wrong ones.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Guess<T>(TimeSpan? Wait, T? Value, Problem? Problem = null);

/// <summary>Something that can be guessed. Who was wrong too often is refused for the whole kind, whichever single one he tried.</summary>
/// <param name="Scopes">Tokens with one of these may ask as much as they like.</param>
internal sealed record GuessKind(string Name, params string[] Scopes)
{
    public static readonly GuessKind Tokens = new("tokens");
    public static readonly GuessKind UserTokens = new("user-tokens", Auth.Scopes.PushUser);
    public static readonly GuessKind Readers = new("readers", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);
    public static readonly GuessKind Campaigns = new("campaigns", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);

    /// <summary>Short codes of certificates, typed at a reader.</summary>
    public static readonly GuessKind Codes = new("codes", Auth.Scopes.TallyRead, Auth.Scopes.TallyWrite);
    public static readonly GuessKind Pins = new("pins", Auth.Scopes.PrintFileSend);

    /// <summary>Pins of files, typed at a terminal.</summary>
    public static readonly GuessKind TerminalPins = new("terminal-pins");
    public static readonly GuessKind QrTokens = new("qr-tokens", Auth.Scopes.PrintFileSend);
    public static readonly GuessKind Terminals = new("terminals");

    /// <summary>Codes of kiosks that have no token yet; each one that is asked for counts.</summary>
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

/// <summary>
/// Counts wrong guesses, as if spread evenly over each window: in this process, and in grains that all servers of a cluster share.
/// Only who guesses waits for those. Where they do not answer, this process's own count goes on, so that an outage is no licence to guess.
/// </summary>
/// <param name="cluster">Reaches the grains; null where this process is alone.</param>
internal sealed class AttemptCounter(TimeProvider time, IGrainFactory? cluster = null)
{
    private const int MaxGuessers = 100_000;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly AttemptTable _own = new(time, MaxGuessers);

    /// <param name="guesser">Who guesses; null for everybody together.</param>
    public async ValueTask<AttemptTally> CountAsync(string kind, string? guesser, CancellationToken cancellationToken)
    {
        AttemptTally own;
        lock (_lock)
        {
            own = _own.Count($"{kind} {guesser}");
        }

        var shared = await AskAsync(kind, guesser, grain => grain.CountAsync(guesser ?? ""), cancellationToken);
        return shared?.Value >= own.Value ? shared : own;
    }

    /// <inheritdoc cref="CountAsync"/>
    public async ValueTask AddAsync(string kind, string? guesser, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            _own.Add($"{kind} {guesser}", isKept: guesser is null);
        }

        await AskAsync(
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

    private async ValueTask<T?> AskAsync<T>(
        string kind,
        string? guesser,
        Func<IAttemptCounterGrain, Task<T>> ask,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return cluster is null
                ? default
                : await ask(cluster.GetAttemptCounterGrain(kind, guesser)).WaitAsync(Patience, time, cancellationToken);
        }
        catch (Exception failure) when (Outages.Include(failure))
        {
            return default;
        }
    }
}

/// <summary>Limits on guessing.</summary>
internal static class LimitExtensions
{
    public static void AddAttemptLimits(this IServiceCollection services)
    {
        var isAlone = services.Find<ConnectionStringsOptions>().Actors is null;
        services.AddSingleton(provider => new AttemptCounter(
            provider.GetRequiredService<TimeProvider>(),
            isAlone ? null : provider.GetRequiredService<IGrainFactory>()
        ));
        services.AddSingleton<GuessLimiter>();
    }

    /// <summary>
    /// Answers that tell this problem are wrong guesses: they are counted by address, and after too many the caller
    /// hears only that. What exists is always answered, for all the phones at a door share one address.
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
                    catch (ProblemException refused) when (refused.Problem == miss)
                    {
                        result = miss.ToResult(refused.Detail);
                    }

                    return
                        result is ProblemHttpResult problem
                        && problem.ProblemDetails.Extensions.TryGetValue("code", out var code)
                        && miss.Code.Equals(code)
                        && await context.HttpContext.CountFailedAttemptAsync(kind) is { } wait
                        ? context.HttpContext.TooManyAttempts(wait)
                        : result;
                }
            );

    /// <summary>A wrong guess: how long the caller has to wait when it was one too many, else it is counted.</summary>
    public static async ValueTask<TimeSpan?> CountFailedAttemptAsync(this HttpContext context, GuessKind kind)
    {
        var limiter = context.RequestServices.GetRequiredService<GuessLimiter>();
        var asker = limiter.AskerOf(context, kind);
        if (await limiter.WaitAsync(kind, asker, context.RequestAborted) is { } wait)
        {
            return wait;
        }

        await limiter.CountAsync(kind, asker, context.RequestAborted);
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
