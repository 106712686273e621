namespace Actors.Platform.Tests.Mail;

public sealed class MailSenderTests : IDisposable
{
    private static readonly object s_smtpCredentials = new { user = "actors", password = "pass word" };
    private readonly string _caCertificatePath = Path.GetTempFileName();
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private TestOutbox Outbox => field ??= new(_time);

    [Fact]
    public async Task Send_WithStartTlsAndPlainAuthentication_DeliversTheWholeMail()
    {
        await using var server = await MailServer.StartAsync(
            _caCertificatePath,
            new
            {
                user = "actors",
                password = "pass word",
                methods = new[] { "PLAIN" },
            }
        );
        await QueueAsync(
            new OutgoingMail(
                "m1",
                [new("ada@example.org", "Ada Lovelace, née Byron")],
                "Réunion d'été 🎉",
                "Bonjour,\n.\n..fin é\n"
            )
            {
                Html = "<p>Bonjour &eacute; é</p>",
                Attachments = [new("rapport d'été.pdf", "application/pdf", new byte[5000])],
            }
        );

        await SendDueMailsAsync(CreateOptions(server, withAccount: true));

        var mail = await server.WaitForNextMailAsync();
        Assert.True((bool)mail["secure"]!);
        Assert.Equal("actors", (string?)mail["user"]);
        Assert.Equal("counter@example.org", (string?)mail["from"]);
        Assert.Equal("Réunion d'été 🎉", (string?)mail["subject"]);
        Assert.Equal("Le guichet", (string?)mail["sender"]!["name"]);
        Assert.Equal("Ada Lovelace, née Byron", (string?)mail["recipients"]![0]!["name"]);
        Assert.Equal("Bonjour,\n.\n..fin é\n", ((string)mail["text"]!).ReplaceLineEndings("\n").TrimEnd('\n') + "\n");
        Assert.Contains("<p>Bonjour &eacute; é</p>", (string)mail["html"]!, StringComparison.Ordinal);
        Assert.Equal(
            """{"name":"rapport d'été.pdf","type":"application/pdf","size":5000}""",
            ToUnescapedJson(mail["attachments"]![0]!)
        );
        Assert.Equal(MailState.Sent, (await ReadQueuedMailAsync("m1", "ada@example.org")).State);
    }

    [Fact]
    public async Task Send_WithImplicitTlsAndLoginAuthentication_DeliversTheMail()
    {
        await using var server = await MailServer.StartAsync(
            _caCertificatePath,
            new
            {
                user = "actors",
                password = "pass word",
                methods = new[] { "LOGIN" },
                secure = true,
            }
        );
        await QueueAsync(CreatePlainMail("m1", "ada@example.org"));

        await SendDueMailsAsync(CreateOptions(server, MailSecurity.Tls, withAccount: true));

        Assert.True((bool)(await server.WaitForNextMailAsync())["secure"]!);
    }

    [Fact]
    public async Task Send_ServerWithoutStartTls_StaysQueuedWithTheReason()
    {
        await using var server = await MailServer.StartAsync(
            _caCertificatePath,
            new { disabled = new[] { "STARTTLS" } }
        );
        await QueueAsync(CreatePlainMail("m1", "ada@example.org"));

        await SendDueMailsAsync(CreateOptions(server));

        var row = await ReadQueuedMailAsync("m1", "ada@example.org");
        Assert.Equal(MailState.Queued, row.State);
        Assert.Contains("offers no STARTTLS", row.LastError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Send_UntrustedCertificate_RecordsTheReason()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        await QueueAsync(CreatePlainMail("m1", "ada@example.org"));
        var options = CreateOptions(server);
        options.Authority = null;

        await SendDueMailsAsync(options);

        Assert.Contains(
            "certificate is not trusted",
            (await ReadQueuedMailAsync("m1", "ada@example.org")).LastError,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Send_MissingCredentials_StaysQueued()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath, s_smtpCredentials);
        await QueueAsync(CreatePlainMail("m1", "ada@example.org"));

        await SendDueMailsAsync(CreateOptions(server));

        Assert.Equal(MailState.Queued, (await ReadQueuedMailAsync("m1", "ada@example.org")).State);
    }

    [Fact]
    public async Task Send_WrongPassword_StaysQueued()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath, s_smtpCredentials);
        await QueueAsync(CreatePlainMail("m1", "ada@example.org"));
        var options = CreateOptions(server, withAccount: true);
        options.Password = "wrong";

        await SendDueMailsAsync(options);

        var row = await ReadQueuedMailAsync("m1", "ada@example.org");
        Assert.Equal(MailState.Queued, row.State);
        Assert.Contains("535", row.LastError, StringComparison.Ordinal);
        Assert.DoesNotContain("wrong\n", row.LastError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Send_OneRecipientRefused_FailsOnlyForThatRecipient()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        await QueueAsync(CreatePlainMail("m1", "nobody@example.org", "ada@example.org"));

        await SendDueMailsAsync(CreateOptions(server));

        Assert.Equal("ada@example.org", (string?)(await server.WaitForNextMailAsync())["to"]![0]);
        Assert.Equal(MailState.Failed, (await ReadQueuedMailAsync("m1", "nobody@example.org")).State);
        Assert.Equal(MailState.Sent, (await ReadQueuedMailAsync("m1", "ada@example.org")).State);
    }

    [Fact]
    public async Task Send_RecipientDeferred_IsSentLaterUnderTheSameMessageId()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        await QueueAsync(CreatePlainMail("m1", "later@example.org", "ada@example.org"));

        await SendDueMailsAsync(CreateOptions(server));
        var first = await server.WaitForNextMailAsync();
        Assert.Equal(MailState.Queued, (await ReadQueuedMailAsync("m1", "later@example.org")).State);
        Assert.Equal(0, await SendDueMailsAsync(CreateOptions(server)));
        _time.Advance(TimeSpan.FromMinutes(2));
        await SendDueMailsAsync(CreateOptions(server));

        var second = await server.WaitForNextMailAsync();
        Assert.Equal("later@example.org", (string?)second["to"]![0]);
        Assert.Equal((string?)first["messageId"], (string?)second["messageId"]);
    }

    [Fact]
    public async Task Send_MailServerUnreachable_DefersTheWholeBatch()
    {
        var options = new MailOptions
        {
            Host = "127.0.0.1",
            Port = 9,
            From = "counter@example.org",
        };
        await QueueAsync(CreatePlainMail("m1", "a@example.org", "b@example.org"));

        await SendDueMailsAsync(options);

        Assert.Equal(MailState.Queued, (await ReadQueuedMailAsync("m1", "a@example.org")).State);
        Assert.Equal(MailState.Queued, (await ReadQueuedMailAsync("m1", "b@example.org")).State);
    }

    [Fact]
    public async Task Enqueue_SameIdTwice_QueuesOneMail()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        await QueueAsync(CreatePlainMail("m1", "ada@example.org"));
        await QueueAsync(CreatePlainMail("m1", "ada@example.org"));

        Assert.Equal(1, await SendDueMailsAsync(CreateOptions(server)));
        await QueueAsync(CreatePlainMail("m1", "ada@example.org"));
        Assert.Equal(0, await SendDueMailsAsync(CreateOptions(server)));
    }

    [Fact]
    public async Task Send_AfterTheMailExpired_FailsInstead()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        await QueueAsync(CreatePlainMail("m1", "a@example.org") with { ExpiresAt = _time.GetUtcNow().AddHours(1) });
        _time.Advance(TimeSpan.FromHours(1));

        await SendDueMailsAsync(CreateOptions(server));

        Assert.Equal(MailState.Failed, (await ReadQueuedMailAsync("m1", "a@example.org")).State);
    }

    [Fact]
    public async Task Enqueue_SmtpInjectionInAddress_IsRejected() =>
        await Assert.ThrowsAsync<ArgumentException>(() => QueueAsync(CreatePlainMail("m1", "a@example.org>\r\nDATA")));

    public void Dispose() => File.Delete(_caCertificatePath);

    private static OutgoingMail CreatePlainMail(string id, params string[] to) =>
        new(id, [.. to.Select(address => new MailParty(address))], "Subject", "Text");

    private static string ToUnescapedJson(JsonNode node) =>
        node.ToJsonString(
            new System.Text.Json.JsonSerializerOptions
            {
                Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
            }
        );

    private MailOptions CreateOptions(
        MailServer server,
        MailSecurity security = MailSecurity.StartTls,
        bool withAccount = false
    ) =>
        new()
        {
            Host = "127.0.0.1",
            Port = server.Port,
            Security = security,
            Authority = _caCertificatePath,
            From = "Le guichet <counter@example.org>",
            User = withAccount ? "actors" : null,
            Password = withAccount ? "pass word" : null,
        };

    private Task QueueAsync(OutgoingMail mail) => Outbox.Queue.EnqueueAsync(mail, Cancellation).AsTask();

    private Task<int> SendDueMailsAsync(MailOptions options) => Outbox.SendDueAsync(options);

    private async Task<QueuedMail> ReadQueuedMailAsync(string id, string recipient) =>
        (await Outbox.Store.ReadAsync($"{id}>{recipient}", Cancellation))!;
}
