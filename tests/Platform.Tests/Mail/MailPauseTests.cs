using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Mail;

public sealed class MailPauseTests
{
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private TestOutbox Outbox => field ??= new(_time);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Quota_ForDays_UsesNoAttemptAndEndsByItselfOrOnRequest(bool isResumed)
    {
        await using var server = await MailServer.StartAsync(settings: new { quota = Enumerable.Repeat(true, 4) });
        await QueueAsync("ada", "bob");
        foreach (var _ in Enumerable.Range(0, 4))
        {
            _time.Advance(TimeSpan.FromDays(1));
            Assert.Equal(1, await SendAsync(server.Port));
            Assert.Equal(0, await SendAsync(server.Port));
        }

        Assert.Equal(MailFault.Quota, (await Outbox.Throttle.FindPauseAsync(Cancellation))!.Fault);
        if (isResumed)
        {
            await Outbox.Throttle.ResumeAsync(Cancellation);
        }
        else
        {
            _time.Advance(TimeSpan.FromMinutes(5));
        }

        Assert.Equal(2, await SendAsync(server.Port));
        Assert.True(await ReadAsync("ada") is { State: MailState.Sent, Tries: 1 });
    }

    [Fact]
    public async Task Pause_FromWhileTheClockWasAhead_HoldsNoEmailBack()
    {
        await using var server = await MailServer.StartAsync();
        var now = _time.GetUtcNow();
        _time.Advance(TimeSpan.FromDays(1));
        await QueueAsync("ada");
        await SendAsync(port: 9);

        _time.AdjustTime(now);
        await Outbox.Store.WakeMisdatedAsync(now, Cancellation);

        Assert.Equal(1, await SendAsync(server.Port));
    }

    [Fact]
    public async Task Outage_BacksOffForTheWholeQueue()
    {
        await QueueAsync("ada", "bob", "cy", "dan", "eve");
        var attempts = 0;
        foreach (var _ in Enumerable.Range(0, 12))
        {
            attempts += await SendAsync(port: 9);
            _time.Advance(TimeSpan.FromSeconds(5));
        }

        Assert.Equal(3, attempts);
    }

    [Fact]
    public async Task UnclearRefusal_OfOneEmail_PausesOnceAndThenFailsOnlyThatEmail()
    {
        await using var server = await MailServer.StartAsync();
        await QueueAsync("poison", "zoe");
        Assert.Equal(1, await SendAsync(server.Port));
        _time.Advance(TimeSpan.FromSeconds(10));

        foreach (var _ in Enumerable.Range(0, 3))
        {
            await SendAsync(server.Port);
            Assert.Null(await Outbox.Throttle.FindPauseAsync(Cancellation));
            Assert.Equal(MailState.Sent, (await ReadAsync("zoe")).State);
            _time.Advance(TimeSpan.FromMinutes(5));
        }

        Assert.Equal(MailState.Failed, (await ReadAsync("poison")).State);
    }

    [Theory]
    [InlineData("poison")]
    [InlineData("later")]
    public async Task UnclearRefusals_OfEmailsThatStrangersRequest_HoldBackNoOtherEmail(string prefix)
    {
        await using var server = await MailServer.StartAsync();
        foreach (var name in Enumerable.Range(0, 3).Select(number => $"{prefix}{number}"))
        {
            var mail = new OutgoingMail(name, [new($"{name}@example.org")], "Confirm", "Confirm");
            await Outbox.Queue.EnqueueAsync(mail with { ExpiresAt = _time.GetUtcNow().AddHours(1) }, Cancellation);
        }

        await QueueAsync("zoe");

        Assert.Equal(4, await SendAsync(server.Port));
        Assert.Equal(MailState.Sent, (await ReadAsync("zoe")).State);
        Assert.Equal(MailState.Queued, (await ReadAsync($"{prefix}0")).State);
    }

    [Fact]
    public async Task UnclearRefusals_OfTheSameFewEmails_DoNotLengthenThePause()
    {
        await using var server = await MailServer.StartAsync();
        await QueueAsync("poison1", "poison2");
        foreach (var _ in Enumerable.Range(0, 4))
        {
            _time.Advance(TimeSpan.FromHours(1));
            await SendAsync(server.Port);
        }

        _time.Advance(TimeSpan.FromSeconds(20));

        Assert.Equal(1, await SendAsync(server.Port));
    }

    [Fact]
    public async Task Rate_IsSharedByAllSenders()
    {
        await using var server = await MailServer.StartAsync();
        await QueueAsync("ada", "bob", "cy");

        var counts = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => SendAsync(server.Port, maxPerHour: 60)));
        _time.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(1, counts.Sum());
        Assert.Equal(1, await SendAsync(server.Port, maxPerHour: 60));
    }

    [Fact]
    public async Task Claim_ReturnsAtOnceAfterAStop_AndAMinuteAfterACrash()
    {
        await QueueAsync("ada");
        var claims = new MailClaims(Outbox.Store, _time, NullLogger.Instance);
        var mail = await claims.ClaimNextAsync();

        await Assert.ThrowsAsync<OperationCanceledException>(() =>
            claims.KeepWhileAsync(mail!, () => throw new OperationCanceledException())
        );

        Assert.Equal(1, (await claims.ClaimNextAsync())!.Tries);
        Assert.Null(await claims.ClaimNextAsync());
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.NotNull(await claims.ClaimNextAsync());
    }

    private async Task QueueAsync(params string[] names)
    {
        foreach (var name in names)
        {
            await Outbox.Queue.EnqueueAsync(new(name, [new($"{name}@example.org")], "Hi", "Hi"), Cancellation);
        }
    }

    private Task<int> SendAsync(int port, int? maxPerHour = null) =>
        Outbox.SendDueAsync(
            new()
            {
                Host = "127.0.0.1",
                Port = port,
                Security = MailSecurity.None,
                From = "desk@example.org",
                MaxPerHour = maxPerHour,
            }
        );

    private async Task<QueuedMail> ReadAsync(string name) =>
        (await Outbox.Store.ReadAsync($"{name}>{name}@example.org", Cancellation))!;
}
