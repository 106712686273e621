using Actors.Api.Limits;
using Actors.Api.Printing;
using Actors.Api.Settings;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests the rate limits on PIN guesses.</summary>
public sealed class PinLimiterTests
{
    private const int ValidPinCount = 1_000;

    private readonly FakeTimeProvider _clock = new();
    private readonly PrintingOptions _options = new();
    private readonly AttemptCounter _counter;

    public PinLimiterTests() => _counter = new AttemptCounter(_clock);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void DefaultOptions_AvoidLookAlikeSymbols_AndKeepClientLimitsBelowTheGlobalLimits()
    {
        Assert.Equal("ABCDEFGHJKLMNPQRSTUVWXYZ23456789", _options.PinSymbols);
        Assert.Equal(_options.PinSymbols, _options.QrTokenSymbols);
        Assert.True(
            _options.PinMisses < _options.TotalPinMisses && _options.TerminalPinMisses < _options.TotalTerminalPinMisses
        );
    }

    [Theory, Slow]
    [InlineData(12, 365)]
    [InlineData(25, 225)]
    public async Task BruteForce_FromManyAddressesAndTerminals_NeedsMonthsToFindAPin(int terminals, int days)
    {
        using var guesses = NewGuessLimiter();
        var limiter = NewPinLimiter(guesses);
        var time = TimeSpan.FromDays(1);
        var allowedGuesses = 0L;
        for (var passed = TimeSpan.Zero; passed < time; passed += TimeSpan.FromSeconds(30))
        {
            // Guess more often than the limits allow, from a new address each time and from every terminal.
            for (var i = 0; i < 20; i++)
            {
                allowedGuesses += await MakeWrongGuessAsync(
                    limiter,
                    CreateAnonymousRequester(Guid.NewGuid().ToString(), _options.PinMisses)
                );
            }

            for (var i = 0; i < terminals; i++)
            {
                allowedGuesses += await MakeWrongGuessAsync(limiter, limiter.GetTerminalRateLimitKey($"t{i}"));
            }

            _clock.Advance(TimeSpan.FromSeconds(30));
        }

        var pins = Math.Pow(_options.PinSymbols.Length, _options.PinLength);
        var guessesUntilOneIsRight = pins / ValidPinCount;
        var expected = time * (guessesUntilOneIsRight / allowedGuesses);
        Assert.True(
            expected > TimeSpan.FromDays(days),
            $"{allowedGuesses} guesses a day are allowed, so one succeeds after {expected.TotalDays:F0} days."
        );
        Assert.True(allowedGuesses > 1_000, "The limits must leave room for occasional typing mistakes.");
    }

    [Fact]
    public async Task IpAddress_AfterTooManyWrongPins_IsThrottledEvenForACorrectPin()
    {
        using var guesses = NewGuessLimiter();
        var limiter = NewPinLimiter(guesses);
        var client = CreateAnonymousRequester("1.2.3.4", 3);
        for (var i = 0; i < 3; i++)
        {
            Assert.Equal(1, await MakeWrongGuessAsync(limiter, client));
        }

        var right = await limiter.RunRateLimitedLookupAsync(
            client,
            surname: null,
            _ => Task.FromResult(true),
            static found => !found,
            Cancellation
        );
        Assert.InRange(right.RetryAfter!.Value, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(20));
        _clock.Advance(right.RetryAfter.Value);
        var afterWaiting = await limiter.RunRateLimitedLookupAsync(
            client,
            surname: null,
            _ => Task.FromResult(true),
            static found => !found,
            Cancellation
        );
        Assert.True(afterWaiting.Value);
    }

    [Fact]
    public void RecentPins_BeyondCapacity_KeepsTheNewest()
    {
        var pins = new RecentPins();
        for (var i = 0; i < 3 * RecentPins.MaxPinsPerSet; i++)
        {
            pins.Add($"{i}");
        }

        Assert.All(Enumerable.Range(2 * RecentPins.MaxPinsPerSet, RecentPins.MaxPinsPerSet), i =>
            Assert.True(pins.Contains($"{i}"))
        );
        Assert.False(pins.Contains("0"));
    }

    [Fact]
    public async Task FileOwner_WhenTheGlobalLimitIsReached_IsAllowedAfterGivingTheirSurname()
    {
        using var guesses = NewGuessLimiter();
        var limiter = NewPinLimiter(guesses);
        for (var i = 0; i < _options.TotalPinMisses; i++)
        {
            Assert.Equal(
                1,
                await MakeWrongGuessAsync(limiter, CreateAnonymousRequester($"stranger {i}", _options.PinMisses))
            );
        }

        var owner = CreateAnonymousRequester("owner", _options.PinMisses);
        Assert.Equal(0, await MakeWrongGuessAsync(limiter, owner));
        var rightSurname = await limiter.RunRateLimitedLookupAsync(
            owner,
            " lovelace ",
            surname => Task.FromResult(surname == "LOVELACE"),
            static found => !found,
            Cancellation
        );
        Assert.True(rightSurname.Value);
        var wrongSurname = await limiter.RunRateLimitedLookupAsync(
            owner,
            "byron",
            surname => Task.FromResult(surname == "LOVELACE"),
            static found => !found,
            Cancellation
        );
        Assert.NotNull(wrongSurname.RetryAfter);
        Assert.Equal(1, await MakeWrongGuessAsync(limiter, limiter.GetTerminalRateLimitKey("hall")));
    }

    private static (GuessKind, Requester) CreateAnonymousRequester(string address, int limit) =>
        (PrintGuesses.Pins, new Requester(address, limit));

    /// <summary>Makes a wrong guess. Returns 1 if it was allowed and 0 if it was throttled.</summary>
    private static async Task<long> MakeWrongGuessAsync(PinLimiter limiter, (GuessKind, Requester) client)
    {
        var result = await limiter.RunRateLimitedLookupAsync(
            client,
            surname: null,
            _ => Task.FromResult(false),
            static found => !found,
            Cancellation
        );
        return result.RetryAfter is null ? 1 : 0;
    }

    private GuessLimiter NewGuessLimiter() => new(_counter, new LimitsOptions(), _clock);

    private PinLimiter NewPinLimiter(GuessLimiter limiter) => new(limiter, _counter, Options.Create(_options));
}
