namespace Actors.Platform.Tests.Mail;

/// <summary>The mail server reports its counts of connections and sign-ins with each email that it accepts.</summary>
public sealed class MailConnectionTests
{
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private TestOutbox Outbox => field ??= new(_time);

    [Fact]
    public async Task Mailing_IsSentOnceOnThreeKeptConnections()
    {
        await using var server = await StartServerAsync();
        await using var sender = Outbox.CreateSender(CreateOptions(server));

        await QueueAsync("first", count: 40);
        await sender.SendDueAsync();
        await QueueAsync("second", count: 40);
        await sender.SendDueAsync();

        var mails = await ReceiveAsync(server, count: 80);
        Assert.Equal(80, mails.Select(mail => (string?)mail["messageId"]).Distinct(StringComparer.Ordinal).Count());
        Assert.Equal(3, (int)mails[^1]["connections"]!);
        Assert.Equal(3, (int)mails[^1]["signIns"]!);
        Assert.Null(await Outbox.Store.GetNextDueTimeAsync(Cancellation));
    }

    [Fact]
    public async Task EmailsToOneAddress_ArriveInTheirOrder()
    {
        await using var server = await StartServerAsync();
        var subjects = Enumerable.Range(10, 30).Select(number => $"{number}").ToList();
        foreach (var subject in subjects)
        {
            await Outbox.Queue.EnqueueAsync(new(subject, [new("ada@example.org")], subject, "Hi"), Cancellation);
        }

        await Outbox.SendDueAsync(CreateOptions(server));

        var mails = await ReceiveAsync(server, subjects.Count);
        Assert.Equal(subjects, mails.Select(mail => (string)mail["subject"]!));
    }

    [Fact]
    public async Task Email_RecalledWhileItWaitsForTheOneBefore_IsNotSent()
    {
        await using var server = await StartServerAsync();
        await QueueAsync("earlier", count: 10);
        foreach (var name in (string[])["first", "second"])
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            await Outbox.Queue.EnqueueAsync(new(name, [new("ada@example.org")], name, "Hi"), Cancellation);
        }

        var reviewer = new RecallingReviewer(Outbox.Store);
        Outbox.Reviewers.Add(reviewer);

        await Outbox.SendDueAsync(CreateOptions(server));

        Assert.Equal(["first"], reviewer.Subjects);
    }

    [Fact]
    public async Task DirectEmail_WhileTheQueueKeepsThreeConnections_TakesThePlaceOfOne()
    {
        await using var server = await StartServerAsync();
        var options = CreateOptions(server);
        await using var sender = Outbox.CreateSender(options);
        await QueueAsync("mailing", count: 30);
        await sender.SendDueAsync();

        var alert = sender.Direct.SendAsync(options, new("alert", [new("it@example.org")], "Hi", "Hi"), Cancellation);
        await sender.PrepareToWaitAsync();

        Assert.Equal(SmtpVerdict.Taken, (await alert).Verdict);
        var last = (await ReceiveAsync(server, count: 31))[^1];
        Assert.Equal(4, (int)last["connections"]!);
        Assert.Equal(3, (int)last["mostOpen"]!);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Server_AllowsFewerConnections_IsNoOutage(int maxClients)
    {
        await using var server = await StartServerAsync(new() { ["maxClients"] = maxClients });
        await QueueAsync("mailing", count: 30);

        await Outbox.SendDueAsync(CreateOptions(server));

        Assert.Null(await Outbox.Store.GetNextDueTimeAsync(Cancellation));
        Assert.Equal(maxClients, (int)(await ReceiveAsync(server, count: 30))[^1]["signIns"]!);
    }

    [Fact]
    public async Task Rate_WithMinutesBetweenEmails_SignsInOnce()
    {
        await using var server = await StartServerAsync();
        var options = CreateOptions(server);
        options.MaxPerHour = 10;
        await using var sender = Outbox.CreateSender(options);
        await QueueAsync("mailing", count: 3);

        while (await Outbox.Store.GetNextDueTimeAsync(Cancellation) is not null)
        {
            await sender.SendDueAsync();
            _time.Advance(await sender.PrepareToWaitAsync());
        }

        Assert.Equal(1, (int)(await ReceiveAsync(server, count: 3))[^1]["signIns"]!);
    }

    [Fact]
    public async Task Connection_WithNothingToSendForAMinute_IsClosed()
    {
        await using var server = await StartServerAsync();
        await using var sender = Outbox.CreateSender(CreateOptions(server));
        await QueueAsync("first", count: 1);
        await sender.SendDueAsync();

        _time.Advance(TimeSpan.FromMinutes(1));
        await sender.PrepareToWaitAsync();
        await QueueAsync("second", count: 1);
        await sender.SendDueAsync();

        var last = (await ReceiveAsync(server, count: 2))[^1];
        Assert.Equal(2, (int)last["connections"]!);
        Assert.Equal(1, (int)last["mostOpen"]!);
    }

    [Theory]
    [InlineData("reply")]
    [InlineData("silent")]
    public async Task Connection_DroppedBetweenEmails_IsOpenedAgainWithoutAPause(string drop)
    {
        await using var server = await StartServerAsync(new() { ["drop"] = drop });
        await QueueAsync("mailing", count: 3);

        Assert.Equal(3, await Outbox.SendDueAsync(CreateOptions(server)));

        Assert.Null(await Outbox.Store.GetNextDueTimeAsync(Cancellation));
        Assert.Equal(3, (int)(await ReceiveAsync(server, count: 3))[^1]["connections"]!);
    }

    [Fact]
    public async Task Connection_DroppedAfterTheContent_DoesNotRepeatTheEmailAtOnce()
    {
        await using var server = await StartServerAsync();
        await QueueAsync("first", count: 1);
        await QueueAsync("unconfirmed", count: 1);
        await Outbox.SendDueAsync(CreateOptions(server));

        await QueueAsync("last", count: 1);
        _time.Advance(TimeSpan.FromSeconds(10));
        await Outbox.SendDueAsync(CreateOptions(server));

        var recipients = (await ReceiveAsync(server, count: 3)).Select(mail => (string)mail["to"]![0]!);
        Assert.Equal(["first0@example.org", "unconfirmed0@example.org", "last0@example.org"], recipients);
    }

    [Theory]
    [InlineData("signIn", "454 4.7.0 Too many login attempts, please try again later.", MailFault.SignInLimit, 300)]
    [InlineData("signIn", "454 4.7.0 Cannot authenticate due to a temporary system problem.", MailFault.Busy, 10)]
    [InlineData("signIn", "550 5.7.30 Basic authentication is not supported.", MailFault.OAuthRequired, 10)]
    [InlineData("sender", "550 5.7.30 Basic authentication is not supported.", MailFault.OAuthRequired, 10)]
    [InlineData("recipient", "450 4.2.1 Peak SMTP relay limit exceeded for customer.", MailFault.RateLimit, 10)]
    [InlineData(
        "content",
        "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException.MapiExceptionQuotaExceeded",
        MailFault.MailboxFull,
        10
    )]
    public async Task ReplyAboutTheAccount_PausesWithItsCause_AndCostsTheEmailNothing(
        string stage,
        string reply,
        MailFault fault,
        int seconds
    )
    {
        var refusals = new JsonObject { [stage] = new JsonArray(JsonValue.Create(reply)) };
        await using var server = await StartServerAsync(new() { ["refusals"] = refusals });
        await QueueAsync("mailing", count: 2);

        Assert.Equal(1, await Outbox.SendDueAsync(CreateOptions(server)));
        Assert.Equal(fault, (await Outbox.Throttle.FindPauseAsync(Cancellation))!.Fault);
        _time.Advance(TimeSpan.FromSeconds(seconds - 1));
        Assert.Equal(0, await Outbox.SendDueAsync(CreateOptions(server)));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(2, await Outbox.SendDueAsync(CreateOptions(server)));

        var refused = await Outbox.Store.ReadAsync("mailing0>mailing0@example.org", Cancellation);
        Assert.True(refused is { State: MailState.Sent, Tries: 1, Faults: 0 });
        Assert.Equal(2, (int)(await ReceiveAsync(server, count: 2))[^1]["signIns"]!);
    }

    private static Task<MailServer> StartServerAsync(JsonObject? settings = null)
    {
        settings ??= [];
        settings["user"] = "actors";
        settings["password"] = "secret";
        settings["methods"] = new JsonArray(JsonValue.Create("PLAIN"));
        settings["disabled"] = new JsonArray(JsonValue.Create("STARTTLS"));
        return MailServer.StartAsync(settings: settings);
    }

    private static MailOptions CreateOptions(MailServer server) =>
        new()
        {
            Host = "127.0.0.1",
            Port = server.Port,
            Security = MailSecurity.None,
            From = "desk@example.org",
            User = "actors",
            Password = "secret",
        };

    private static async Task<List<JsonNode>> ReceiveAsync(MailServer server, int count)
    {
        List<JsonNode> mails = [];
        while (mails.Count < count)
        {
            mails.Add(await server.WaitForNextMailAsync());
        }

        return mails;
    }

    private async Task QueueAsync(string prefix, int count)
    {
        foreach (var name in Enumerable.Range(0, count).Select(number => $"{prefix}{number}"))
        {
            await Outbox.Queue.EnqueueAsync(new(name, [new($"{name}@example.org")], "Hi", "Hi"), Cancellation);
        }
    }

    /// <summary>Holds the first email to Ada until the second is claimed, and then recalls the second.</summary>
    private sealed class RecallingReviewer(MailStore store) : IMailReviewer
    {
        public List<string> Subjects { get; } = [];

        public bool CanReview(string mailId) => !mailId.StartsWith("earlier", StringComparison.Ordinal);

        public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
        {
            Subjects.Add(waiting.Mail.Subject);
            var secondId = waiting.RowId.Replace("first", "second", StringComparison.Ordinal);
            await Poll.UntilAsync(
                async () => await store.ReadAsync(secondId, cancellationToken) is not { Tries: 0 },
                cancellationToken
            );
            await store.RecallAsync([secondId], cancellationToken);
            return waiting.Mail;
        }
    }
}
