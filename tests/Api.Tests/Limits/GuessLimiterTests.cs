using System.Security.Claims;
using Actors.Api.Auth;
using Actors.Api.Limits;
using Actors.Api.Settings;
using Microsoft.AspNetCore.Http;

namespace Actors.Api.Tests.Limits;

public sealed class GuessLimiterTests
{
    private static readonly GuessKind s_kind = new("codes", Scopes.TallyRead);

    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Wait_ManyMisses_BlocksThatAddressUntilTheyFade()
    {
        using var limiter = Limiter(new LimitsOptions { Misses = 3 });
        await FailAttemptAsync(limiter, From("192.0.2.1"), 3);

        var wait = await limiter.WaitAsync(s_kind, limiter.AskerOf(From("192.0.2.1"), s_kind), Stop);
        Assert.NotNull(wait);
        Assert.Null(await limiter.WaitAsync(s_kind, limiter.AskerOf(From("192.0.2.2"), s_kind), Stop));
        Assert.Null(await limiter.WaitAsync(GuessKind.Pins, limiter.AskerOf(From("192.0.2.1"), s_kind), Stop));

        _time.Advance(wait.Value);
        Assert.Null(await limiter.WaitAsync(s_kind, limiter.AskerOf(From("192.0.2.1"), s_kind), Stop));
    }

    [Fact]
    public async Task Wait_AddressesOfOneIPv6Network_CountAsOne()
    {
        using var limiter = Limiter(new LimitsOptions { Misses = 2 });
        await FailAttemptAsync(limiter, From("2001:db8:1:2::1"), 1);
        await FailAttemptAsync(limiter, From("2001:db8:1:2:ffff::9"), 1);

        Assert.NotNull(await limiter.WaitAsync(s_kind, limiter.AskerOf(From("2001:db8:1:2::77"), s_kind), Stop));
        Assert.Null(await limiter.WaitAsync(s_kind, limiter.AskerOf(From("2001:db8:1:3::1"), s_kind), Stop));
    }

    [Fact]
    public async Task Wait_TokenWithTheScope_IsNeverRefusedAndOthersAreCountedByTheirToken()
    {
        using var limiter = Limiter(new LimitsOptions { Misses = 2 });
        await FailAttemptAsync(limiter, From("192.0.2.1", "staff", Scopes.TallyRead), 10);
        await FailAttemptAsync(limiter, From("192.0.2.1", "printer", Scopes.PrintFileSend), 1);
        await FailAttemptAsync(limiter, From("192.0.2.9", "printer", Scopes.PrintFileSend), 1);

        Assert.Null(
            await limiter.WaitAsync(s_kind, limiter.AskerOf(From("192.0.2.1", "staff", Scopes.TallyRead), s_kind), Stop)
        );
        Assert.NotNull(
            await limiter.WaitAsync(
                s_kind,
                limiter.AskerOf(From("192.0.2.5", "printer", Scopes.PrintFileSend), s_kind),
                Stop
            )
        );
        Assert.Null(await limiter.WaitAsync(s_kind, limiter.AskerOf(From("192.0.2.1"), s_kind), Stop));
    }

    [Fact]
    public async Task Judge_FloodOfOneAsker_IsCountedBeforeItIsOver()
    {
        using var limiter = Limiter(new LimitsOptions { Misses = 10 });
        var asker = limiter.AskerOf(From("192.0.2.1"), s_kind);
        var judged = 0;

        await Task.WhenAll(
            Enumerable
                .Range(0, 500)
                .Select(_ =>
                    limiter.JudgeAsync(
                        s_kind,
                        asker,
                        about: null,
                        async () =>
                        {
                            Interlocked.Increment(ref judged);
                            await Task.Yield();
                            return false;
                        },
                        static found => !found,
                        Stop
                    )
                )
        );

        Assert.InRange(judged, 10, 30);
    }

    [Fact]
    public async Task Judge_AboutWhatManyStrangersTried_IsSlowerByTwoSecondsAtMost()
    {
        using var limiter = Limiter(new LimitsOptions());
        for (var i = 0; i < 5; i++)
        {
            await JudgeAsync(limiter, $"198.51.100.{i}");
        }

        for (var i = 0; i < 50; i++)
        {
            var slow = JudgeAsync(limiter, $"203.0.113.{i}");
            _time.Advance(TimeSpan.FromSeconds(2));
            await slow;
        }

        var holder = JudgeAsync(limiter, "192.0.2.1");
        Assert.False(holder.IsCompleted);
        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.Null((await holder).Wait);
    }

    private GuessLimiter Limiter(LimitsOptions limits) => new(new AttemptCounter(_time), limits, _time);

    private static Task<Guess<bool>> JudgeAsync(GuessLimiter limiter, string address) =>
        limiter.JudgeAsync(
            s_kind,
            limiter.AskerOf(From(address), s_kind),
            about: "4711",
            () => Task.FromResult(false),
            static found => !found,
            Stop
        );

    private static async Task FailAttemptAsync(GuessLimiter limiter, HttpContext context, int times)
    {
        for (var i = 0; i < times; i++)
        {
            await limiter.CountAsync(s_kind, limiter.AskerOf(context, s_kind), Stop);
        }
    }

    private static DefaultHttpContext From(string address, string? token = null, string scope = "")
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
