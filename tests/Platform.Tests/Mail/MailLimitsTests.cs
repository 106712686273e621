namespace Actors.Platform.Tests.Mail;

public sealed class MailLimitsTests
{
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private TestOutbox Outbox => field ??= new(_time);

    [Theory]
    [InlineData("SMTP.Office365.com.", "desk@example.org", 1_800, 10_000)]
    [InlineData("smtp.gmail.com", "desk@example.org", null, 2_000)]
    [InlineData("smtp.gmail.com", "Desk@Gmail.com", null, 500)]
    [InlineData("smtp-relay.gmail.com", null, null, 10_000)]
    [InlineData("smtp.gmail.com.example.org", null, null, null)]
    public void GetLimits_NoneSet_AreThoseOfTheProvider(string host, string? user, int? perHour, int? perDay) =>
        Assert.Equal(new MailLimits(perHour, perDay), new MailOptions { Host = host, User = user }.GetLimits());

    [Fact]
    public void GetLimits_OneSet_ReplacesOnlyThatOne() =>
        Assert.Equal(
            new MailLimits(PerHour: 1_800, PerDay: 20_000),
            new MailOptions { Host = "smtp.office365.com", MaxPerDay = 20_000 }.GetLimits()
        );

    [Fact]
    public async Task Mailing_LeavesAFifthOfTheDailyLimitToUrgentEmails()
    {
        await using var server = await MailServer.StartAsync();
        var options = CreateOptions(server, maxPerDay: 25);
        await QueueAsync("ticket", count: 30, mailing: "gala");

        Assert.Equal(20, await Outbox.SendDueAsync(options));
        Assert.Null(await Outbox.Throttle.FindPauseAsync(Cancellation));
        var pace = await Outbox.Throttle.FindPaceAsync(Cancellation);
        Assert.Equal(_time.GetUtcNow().AddDays(1), pace!.WaitsUntil);

        _time.Advance(TimeSpan.FromHours(23));
        await QueueAsync("code", count: 6);
        Assert.Equal(5, await Outbox.SendDueAsync(options));
        Assert.Equal(MailFault.DailyLimit, (await Outbox.Throttle.FindPauseAsync(Cancellation))!.Fault);

        _time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(11, await Outbox.SendDueAsync(options));
    }

    [Fact]
    public async Task DailyLimit_CountsEmailsThatHaveLeftTheQueue_ButNotThoseOfAnotherAccount()
    {
        await using var server = await MailServer.StartAsync();
        var options = CreateOptions(server, maxPerDay: 2);
        await QueueAsync("code", count: 3);
        await Outbox.SendDueAsync(options);
        await Outbox.Store.DeleteFinishedAsync(_time.GetUtcNow().AddHours(1), limit: 10, Cancellation);

        await using var sender = Outbox.CreateSender(options);
        Assert.Equal(0, await sender.SendDueAsync());
        Assert.Equal(SignalBus.SafetyInterval, await sender.PrepareToWaitAsync());

        options.Host = "localhost";
        Assert.Equal(1, await sender.SendDueAsync());
    }

    [Theory]
    [InlineData(null, 12, 35)]
    [InlineData(20, 3_600, 50)]
    [InlineData(20, 2, 50)]
    public async Task EstimatedEnd_IsCloseToTheRealOne(int? maxPerDay, int maxPerHour, int emails)
    {
        await using var server = await MailServer.StartAsync();
        var options = CreateOptions(server, maxPerDay);
        options.MaxPerHour = maxPerHour;
        await using var sender = Outbox.CreateSender(options);
        await QueueAsync("ticket", emails, mailing: "gala");
        var estimate = (await Outbox.Throttle.FindPaceAsync(Cancellation))!.EstimateEnd(emails)!.Value;

        while (await Outbox.Throttle.FindNextTurnAsync(Cancellation) is { } turnAt)
        {
            _time.SetUtcNow(turnAt);
            Assert.Equal(1, await sender.SendDueAsync());
        }

        // The estimate counts by the hour, and each day of waiting can add one.
        var tolerance = TimeSpan.FromHours(maxPerDay is null ? 1 : 4);
        Assert.InRange(_time.GetUtcNow(), estimate - tolerance, estimate + tolerance);
    }

    private static MailOptions CreateOptions(MailServer server, int? maxPerDay) =>
        new()
        {
            Host = "127.0.0.1",
            Port = server.Port,
            Security = MailSecurity.None,
            From = "desk@example.org",
            MaxPerDay = maxPerDay,
        };

    private async Task QueueAsync(string prefix, int count, string? mailing = null)
    {
        foreach (var name in Enumerable.Range(0, count).Select(number => $"{prefix}{number}"))
        {
            var mail = new OutgoingMail(name, [new($"{name}@example.org")], "Hi", "Hi") { Mailing = mailing };
            await Outbox.Queue.EnqueueAsync(mail, Cancellation);
        }
    }
}
