namespace Actors.Platform.Tests.Mail;

public sealed class MailReviewTests
{
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private TestOutbox Outbox => field ??= new(_time);

    [Fact]
    public async Task Send_ReviewerChangesTextAndRecipient_SendsOnlyTheNewEmail()
    {
        await using var server = await MailServer.StartAsync();
        Outbox.Reviewers.Add(new Reviewer(mail => mail with { To = [new("bob@example.org")], Subject = "New" }));
        await QueueAsync("reviewed");

        await Outbox.SendDueAsync(CreateOptions(server));

        Assert.Equal("New", (string?)(await server.WaitForNextMailAsync())["subject"]);
        Assert.Null(await ReadAsync("reviewed"));
        Assert.True(await ReadAsync("reviewed", "bob") is { State: MailState.Sent });
    }

    [Fact]
    public async Task Send_RecalledEmail_UsesNoTurnAndCanBeQueuedAgain()
    {
        await using var server = await MailServer.StartAsync();
        Outbox.Reviewers.Add(new Reviewer(_ => null));
        await QueueAsync("reviewed");
        await QueueAsync("unreviewed");

        await Outbox.SendDueAsync(CreateOptions(server, maxPerHour: 1));

        Assert.Null(await ReadAsync("reviewed"));
        Assert.True(await ReadAsync("unreviewed") is { State: MailState.Sent });
        await QueueAsync("reviewed");
        Assert.True(await ReadAsync("reviewed") is { State: MailState.Queued });
    }

    [Fact]
    public async Task Send_ReviewerUnavailable_RetriesThatEmailAndSendsTheOthers()
    {
        await using var server = await MailServer.StartAsync();
        Outbox.Reviewers.Add(new Reviewer(_ => throw new DependencyUnavailableException("No silo.")));
        await QueueAsync("reviewed");
        await QueueAsync("unreviewed");

        await Outbox.SendDueAsync(CreateOptions(server));

        Assert.True(await ReadAsync("reviewed") is { State: MailState.Queued, Tries: 1 });
        Assert.True(await ReadAsync("unreviewed") is { State: MailState.Sent });
        Assert.Null(await Outbox.Throttle.FindPauseAsync(Cancellation));
    }

    private static MailOptions CreateOptions(MailServer server, int? maxPerHour = null) =>
        new()
        {
            Host = "127.0.0.1",
            Port = server.Port,
            Security = MailSecurity.None,
            From = "desk@example.org",
            MaxPerHour = maxPerHour,
        };

    private ValueTask QueueAsync(string id) =>
        Outbox.Queue.EnqueueAsync(new(id, [new("ada@example.org")], "Old", "Text"), Cancellation);

    private ValueTask<QueuedMail?> ReadAsync(string id, string to = "ada") =>
        Outbox.Store.ReadAsync($"{id}>{to}@example.org", Cancellation);

    private sealed class Reviewer(Func<OutgoingMail, OutgoingMail?> review) : IMailReviewer
    {
        public bool CanReview(string mailId) => mailId == "reviewed";

        public Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken) =>
            Task.FromResult(review(waiting.Mail));
    }
}
