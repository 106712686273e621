using Actors.Api.Limits;
using Actors.Api.Printing;
using Actors.Api.Settings;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests the lock that wrong PINs put on a terminal, and how staff lift it.</summary>
public sealed class TerminalLockTests
{
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2027, 1, 5, 9, 3, 0, TimeSpan.Zero));
    private readonly PrintingOptions _options = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Unlock_OfBothKindsOfTerminal_IsAuditedAndLetsThemPrint()
    {
        await using var api = await PrintApi.StartAsync("--Print:TerminalPinMisses=2");
        var (kioskId, kioskToken) = await api.NewTerminalAsync();
        var (windowsId, windowsToken) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, kioskToken);
        var pin = await api.NewFileAsync();
        Assert.Null((await api.GetTerminalAsync(kioskId))["pinLockedUntil"]);
        Assert.Equal(HttpStatusCode.Conflict, await UnlockAsync(api, kioskId));

        for (var i = 0; i < 2; i++)
        {
            await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync("NOSUCH"));
            using var wrong = await api.EnterPinAtTerminalAsync(windowsToken, "NOSUCH");
        }

        // This API has the real time. One more wrong PIN keeps the locks if the counting window ends during the test.
        foreach (var id in new[] { kioskId, windowsId })
        {
            var (kind, asker) = api.Server.Services.GetRequiredService<PinLimiter>().GetTerminalRateLimitKey(id);
            await api.Server.Services.GetRequiredService<GuessLimiter>().RecordFailureAsync(kind, asker, Cancellation);
        }

        Assert.NotNull((await api.GetTerminalAsync(kioskId))["pinLockedUntil"]);
        Assert.NotEqual(0, await kiosk.GetPinLockSecondsAsync());
        var qrToken = (string)(await kiosk.WaitForMessageAsync("Token"))["qrToken"]!;
        using var byQrCode = await api.PrintAsync(qrToken, await api.NewFileAsync());
        Assert.Equal(HttpStatusCode.OK, byQrCode.StatusCode);

        Assert.Equal(HttpStatusCode.NoContent, await UnlockAsync(api, kioskId));
        Assert.Null((await api.GetTerminalAsync(kioskId))["pinLockedUntil"]);
        Assert.Equal(0, await kiosk.GetPinLockSecondsAsync());
        await kiosk.PrintAsync(await api.NewFileAsync());

        using var refused = await api.EnterPinAtTerminalAsync(windowsToken, pin);
        Assert.Equal(HttpStatusCode.TooManyRequests, refused.StatusCode);
        Assert.Equal(HttpStatusCode.NoContent, await UnlockAsync(api, windowsId));
        using var accepted = await api.EnterPinAtTerminalAsync(windowsToken, pin);
        Assert.Equal(HttpStatusCode.OK, accepted.StatusCode);
        var audit = await api.AdminClient.GetStringAsync("/api/audit?limit=1000", Cancellation);
        var events = JsonNode.Parse(audit)!["items"]!.AsArray().Select(item => item!.ToJsonString());
        Assert.Single(events, text =>
            text.Contains("print.unlock_terminal", StringComparison.Ordinal)
            && text.Contains(windowsId, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(10, 0)]
    [InlineData(10, 2)]
    [InlineData(1, 11)]
    [InlineData(4, 30)]
    public async Task LockDuration_ForAnyCause_EndsWhenAPinIsAcceptedAgain(int own, int elsewhere)
    {
        using var process = new ApiProcess(_clock, _options);
        var hall = CreateTerminal("hall");
        for (var i = 0; i < own + elsewhere; i++)
        {
            Assert.True(await process.TryPinAsync(i < own ? hall : CreateTerminal($"other {i}"), isRight: false));
        }

        var duration = (await process.Limiter.GetLockDurationAsync(hall, Cancellation))!.Value;
        Assert.Null(await process.Limiter.GetLockDurationAsync(CreateTerminal("unused"), Cancellation));

        _clock.Advance(duration - TimeSpan.FromSeconds(2));
        Assert.False(await process.TryPinAsync(hall, isRight: true));
        _clock.Advance(TimeSpan.FromSeconds(2));
        Assert.True(await process.TryPinAsync(hall, isRight: true));
        Assert.Null(await process.Limiter.GetLockDurationAsync(hall, Cancellation));
    }

    [Fact]
    public async Task Unlock_ByAnotherProcess_AllowsOnlyOneGuessBeyondTheGlobalLimit()
    {
        // This process only learns the new ID from the terminal's grain, and keeps its own counts.
        using var process = new ApiProcess(_clock, _options);
        var guessesPerUnlock = new List<int>();
        for (var unlock = 0; unlock < 4; unlock++)
        {
            var hall = CreateTerminal("hall") with { UnlockId = Guid.NewGuid() };
            var guesses = 0;
            while (guesses < 100 && await process.TryPinAsync(hall, isRight: false))
            {
                guesses++;
            }

            guessesPerUnlock.Add(guesses);
        }

        Assert.Equal([10, 2, 1, 1], guessesPerUnlock);
    }

    private static TerminalInfo CreateTerminal(string id) => new(id, IsConnected: true, SeenAt: null, Waiting: 0, []);

    private static async Task<HttpStatusCode> UnlockAsync(PrintApi api, string terminal)
    {
        using var response = await api.AdminClient.DeleteAsync(
            $"/api/print/terminals/{terminal}/pin-lock",
            Cancellation
        );
        return response.StatusCode;
    }

    private sealed class ApiProcess : IDisposable
    {
        private readonly GuessLimiter _guesses;

        public ApiProcess(TimeProvider clock, PrintingOptions options)
        {
            var counter = new AttemptCounter(clock);
            _guesses = new GuessLimiter(counter, new LimitsOptions(), clock);
            Limiter = new PinLimiter(_guesses, counter, Options.Create(options));
        }

        public PinLimiter Limiter { get; }

        /// <summary>Returns whether the PIN was looked up.</summary>
        public async Task<bool> TryPinAsync(TerminalInfo terminal, bool isRight)
        {
            var result = await Limiter.RunRateLimitedLookupAsync(
                Limiter.GetTerminalRateLimitKey(terminal.Id, terminal.UnlockId),
                surname: null,
                _ => Task.FromResult(isRight),
                static isFound => !isFound,
                Cancellation
            );
            return result.RetryAfter is null;
        }

        public void Dispose() => _guesses.Dispose();
    }
}
