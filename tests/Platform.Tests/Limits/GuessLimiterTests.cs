using System.Security.Claims;
using Actors.Api.Limits;
using Actors.Api.Printing;
using Actors.Api.Settings;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Limits;

public sealed class GuessLimiterTests
{
    private static readonly GuessKind s_guessKind = new("codes", TallyScopes.Read);

    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RateLimit_AfterManyFailedAttempts_BlocksTheAddressUntilTheyExpire()
    {
        using var limiter = CreateLimiter(new LimitsOptions { Misses = 3 });
        await RecordFailedAttemptsAsync(limiter, CreateRequestFrom("192.0.2.1"), 3);

        var wait = await limiter.GetRetryAfterAsync(
            s_guessKind,
            limiter.GetRequester(CreateRequestFrom("192.0.2.1"), s_guessKind),
            Cancellation
        );
        Assert.NotNull(wait);
        Assert.Null(
            await limiter.GetRetryAfterAsync(
                s_guessKind,
                limiter.GetRequester(CreateRequestFrom("192.0.2.2"), s_guessKind),
                Cancellation
            )
        );
        Assert.Null(
            await limiter.GetRetryAfterAsync(
                PrintGuesses.Pins,
                limiter.GetRequester(CreateRequestFrom("192.0.2.1"), s_guessKind),
                Cancellation
            )
        );

        _time.Advance(wait.Value);
        Assert.Null(
            await limiter.GetRetryAfterAsync(
                s_guessKind,
                limiter.GetRequester(CreateRequestFrom("192.0.2.1"), s_guessKind),
                Cancellation
            )
        );
    }

    [Fact]
    public async Task RateLimit_AddressesOfOneIPv6Network_CountAsOne()
    {
        using var limiter = CreateLimiter(new LimitsOptions { Misses = 2 });
        await RecordFailedAttemptsAsync(limiter, CreateRequestFrom("2001:db8:1:2::1"), 1);
        await RecordFailedAttemptsAsync(limiter, CreateRequestFrom("2001:db8:1:2:ffff::9"), 1);

        Assert.NotNull(
            await limiter.GetRetryAfterAsync(
                s_guessKind,
                limiter.GetRequester(CreateRequestFrom("2001:db8:1:2::77"), s_guessKind),
                Cancellation
            )
        );
        Assert.Null(
            await limiter.GetRetryAfterAsync(
                s_guessKind,
                limiter.GetRequester(CreateRequestFrom("2001:db8:1:3::1"), s_guessKind),
                Cancellation
            )
        );
    }

    [Theory]
    [InlineData("2001:db8:1:2{0:x2}::1", 4, "2001:db8:1:300::1")]
    [InlineData("2001:db8:1:{0:x2}00::1", 16, "2001:db8:2::1")]
    public async Task RateLimit_ManyNetworksOfOneIPv6Prefix_BlocksThatPrefix(
        string format,
        int networks,
        string outside
    )
    {
        using var limiter = CreateLimiter(new LimitsOptions { Misses = 2 });
        for (var network = 0; network < networks; network++)
        {
            Assert.Null(await GetRetryAfterAsync(GetAddress(0xFF)));
            await RecordFailedAttemptsAsync(limiter, CreateRequestFrom(GetAddress(network)), 2);
        }

        Assert.NotNull(await GetRetryAfterAsync(GetAddress(0xFF)));
        Assert.Null(await GetRetryAfterAsync(outside));

        string GetAddress(int network) => string.Format(CultureInfo.InvariantCulture, format, network);

        ValueTask<TimeSpan?> GetRetryAfterAsync(string address) =>
            limiter.GetRetryAfterAsync(
                s_guessKind,
                limiter.GetRequester(CreateRequestFrom(address), s_guessKind),
                Cancellation
            );
    }

    [Fact]
    public async Task RateLimit_ExemptsTokensWithTheScope_AndCountsOtherTokensSeparately()
    {
        using var limiter = CreateLimiter(new LimitsOptions { Misses = 2 });
        await RecordFailedAttemptsAsync(limiter, CreateRequestFrom("192.0.2.1", "staff", TallyScopes.Read), 10);
        await RecordFailedAttemptsAsync(limiter, CreateRequestFrom("192.0.2.1", "printer", PrintScopes.FileSend), 1);
        await RecordFailedAttemptsAsync(limiter, CreateRequestFrom("192.0.2.9", "printer", PrintScopes.FileSend), 1);

        Assert.Null(
            await limiter.GetRetryAfterAsync(
                s_guessKind,
                limiter.GetRequester(CreateRequestFrom("192.0.2.1", "staff", TallyScopes.Read), s_guessKind),
                Cancellation
            )
        );
        Assert.NotNull(
            await limiter.GetRetryAfterAsync(
                s_guessKind,
                limiter.GetRequester(CreateRequestFrom("192.0.2.5", "printer", PrintScopes.FileSend), s_guessKind),
                Cancellation
            )
        );
        Assert.Null(
            await limiter.GetRetryAfterAsync(
                s_guessKind,
                limiter.GetRequester(CreateRequestFrom("192.0.2.1"), s_guessKind),
                Cancellation
            )
        );
    }

    [Fact]
    public async Task Attempts_MadeConcurrentlyByOneCaller_CannotBypassTheLimit()
    {
        using var limiter = CreateLimiter(new LimitsOptions { Misses = 10 });
        var caller = limiter.GetRequester(CreateRequestFrom("192.0.2.1"), s_guessKind);
        var evaluated = 0;

        await Task.WhenAll(
            Enumerable
                .Range(0, 500)
                .Select(_ =>
                    limiter.EvaluateAsync(
                        s_guessKind,
                        caller,
                        target: null,
                        async () =>
                        {
                            Interlocked.Increment(ref evaluated);
                            await Task.Yield();
                            return false;
                        },
                        static found => !found,
                        Cancellation
                    )
                )
        );

        Assert.InRange(evaluated, 10, 30);
    }

    [Fact]
    public async Task Attempt_OnASecretUnderAttackFromManyAddresses_IsDelayedByAtMostTwoSeconds()
    {
        using var limiter = CreateLimiter(new LimitsOptions());
        for (var i = 0; i < 5; i++)
        {
            await MakeWrongGuessAsync(limiter, $"198.51.100.{i}");
        }

        for (var i = 0; i < 50; i++)
        {
            var slow = MakeWrongGuessAsync(limiter, $"203.0.113.{i}");
            _time.Advance(TimeSpan.FromSeconds(2));
            await slow;
        }

        var holder = MakeWrongGuessAsync(limiter, "192.0.2.1");
        Assert.False(holder.IsCompleted);
        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.Null((await holder).RetryAfter);
    }

    private GuessLimiter CreateLimiter(LimitsOptions limits) => new(new AttemptCounter(_time), limits, _time);

    private static Task<GuessResult<bool>> MakeWrongGuessAsync(GuessLimiter limiter, string address) =>
        limiter.EvaluateAsync(
            s_guessKind,
            limiter.GetRequester(CreateRequestFrom(address), s_guessKind),
            target: "4711",
            () => Task.FromResult(false),
            static found => !found,
            Cancellation
        );

    private static async Task RecordFailedAttemptsAsync(GuessLimiter limiter, HttpContext context, int times)
    {
        for (var i = 0; i < times; i++)
        {
            await limiter.RecordFailureAsync(s_guessKind, limiter.GetRequester(context, s_guessKind), Cancellation);
        }
    }

    private static DefaultHttpContext CreateRequestFrom(string address, string? token = null, string scope = "")
    {
        var context = new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Parse(address) } };
        if (token is not null)
        {
            context.User = new ClaimsPrincipal(
                new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, token), new Claim("scope", scope)], "Bearer")
            );
        }

        return context;
    }
}
