using System.Net.Sockets;
using MimeKit;

namespace Actors.SystemTests.Mail;

/// <summary>Sends the product's emails through a strict Postfix, and scores them with rspamd.</summary>
public sealed class PostfixTests(ITestOutputHelper output) : IAsyncDisposable
{
    private const string ServerPath = "/api/organisation/mail-server";
    private const string MailingPath = "/api/campaigns/gala/mailing";
    private const int Tickets = 12;

    /// <summary>rspamd greylists from 4 points, and marks an email as spam from 6.</summary>
    private const double MaxScore = 2;

    private readonly PostfixServer _postfix = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _postfix.DisposeAsync();

    [Fact]
    public async Task Mailing_MeetsARefusedSenderABusyServerAndAQuota_PausesAndLosesNoTicket()
    {
        await using var inbox = await MailServer.StartAsync();
        await _postfix.StartAsync(inbox.Port);
        await using var api = await ApiProcess.StartAsync(Cancellation);
        using var admin = api.CreateClient();
        await SaveServerAsync(admin, _postfix.Port, "desk@elsewhere.example");
        await StartMailingAsync(api, admin);
        await WaitForPauseAsync("sender");

        await _postfix.SetAsync("smtpd_client_restrictions", "check_client_access static:{421 4.7.0 Try again later}");
        await SaveServerAsync(admin, _postfix.Port);
        await WaitForPauseAsync("busy");

        await _postfix.SetAsync("header_checks", "static:{REJECT 5.4.5 Daily user sending limit exceeded.}");
        await _postfix.SetAsync("smtpd_client_restrictions", "");
        await PostAsync(admin, $"{ServerPath}/resume", new { });
        await WaitForPauseAsync("quota");
        await admin.WaitForStatusProblemAsync("sending limit");
        output.WriteLine($"Connections during three faults: {_postfix.CountConnections()}");
        Assert.InRange(_postfix.CountConnections(), 3, 9);

        await _postfix.SetAsync("header_checks", "");
        await PostAsync(admin, $"{ServerPath}/resume", new { });

        await admin.GetUntilAsync(MailingPath, mailing => (int)mailing["counts"]!["sent"]! == Tickets);
        await WaitForPauseAsync(fault: null);

        Task WaitForPauseAsync(string? fault) =>
            admin.GetUntilAsync(ServerPath, server => (string?)server["pause"]?["fault"] == fault);
    }

    [Fact]
    public async Task Restart_WhileAnEmailIsClaimed_SendsItWithTheOthers()
    {
        await using var inbox = await MailServer.StartAsync();
        await _postfix.StartAsync(inbox.Port);
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        await using var api = await ApiProcess.StartAsync(Cancellation);
        using var admin = api.CreateClient();
        await SaveServerAsync(admin, ((IPEndPoint)silent.LocalEndpoint).Port);
        await StartMailingAsync(api, admin);
        using var connection = await silent.AcceptTcpClientAsync(Cancellation);
        await SaveServerAsync(admin, _postfix.Port);

        await api.StopAsync();
        await api.RestartAsync(Cancellation);

        await admin.GetUntilAsync(MailingPath, mailing => (int)mailing["counts"]!["sent"]! == Tickets);
    }

    [Fact]
    public async Task EmailsOfAllModules_HaveOneIdentityAndALowSpamScore()
    {
        Prerequisites.Require(Prerequisite.Rspamd, Prerequisite.Shell);
        await using var scenario = await MarkerScenario.StartAsync();
        await _postfix.StartAsync(scenario.MailPort);
        string[] settings =
        [
            .. scenario.ApiSettings,
            $"--Mail:Port={_postfix.Port}",
            "--Organisation:Name=Ville de Sète",
            "--Organisation:ContactEmail=accueil@example.org",
        ];
        await using var api = await ApiProcess.StartAsync(Cancellation, settings);
        await scenario.PlantAsync(
            api.BaseAddress,
            () => StoredData.ReadDataFolderAsync(api.DataPath),
            isPostgres: false
        );
        await scenario.PostAsync("/api/settings/tests/mail", new { to = "accueil@example.org" });
        using var admin = api.CreateClient();
        await admin.GetUntilAsync("/api/status", status => (int?)status["stored"]?["mail"]?["waiting"] == 0);
        await api.StopAsync();
        await SendPermitEmailsAsync();

        List<double> scores = [];
        foreach (var file in await _postfix.ScoreAsync())
        {
            using var message = await MimeMessage.LoadAsync(Path.ChangeExtension(file, extension: null), Cancellation);
            var report = JsonNode.Parse(await File.ReadAllTextAsync(file, Cancellation))!;
            var rules = report["symbols"]!.AsObject().Where(rule => (double)rule.Value!["score"]! > 0);
            output.WriteLine(
                $"{report["score"]} {message.Subject}: {string.Join(' ', rules.Select(rule => rule.Key))}"
            );
            scores.Add((double)report["score"]!);
            Assert.Equal(new MailboxAddress("Ville de Sète", "counter@example.org"), Assert.Single(message.From));
            Assert.EndsWith("@example.org", message.MessageId, StringComparison.Ordinal);
            Assert.NotNull(message.Headers["Auto-Submitted"]);
        }

        Assert.InRange(scores.Max(), double.MinValue, MaxScore);
    }

    /// <summary>These emails follow a schedule, so the scenario does not cause them.</summary>
    private async Task SendPermitEmailsAsync()
    {
        var options = new MailOptions
        {
            Host = "127.0.0.1",
            Port = _postfix.Port,
            Security = MailSecurity.None,
            From = "Ville de Sète <counter@example.org>",
        };
        var outbox = new TestOutbox(TimeProvider.System);
        var templates = new MailTemplates(options);
        var french = Languages.Choose(["fr"]);
        foreach (var kind in MailTemplates.Kinds)
        {
            var content = templates.Render(kind.Name, kind.CreateExampleValues(french), french, isForWorkPermits: true);
            var mail = new OutgoingMail(kind.Name, [new("ada@example.com")], content.Subject, content.Text);
            await outbox.Queue.EnqueueAsync(mail with { Html = content.Html }, Cancellation);
            Assert.Equal(1, await outbox.SendDueAsync(options));
        }
    }

    private static async Task SaveServerAsync(HttpClient admin, int port, string from = "desk@example.org")
    {
        var server = new
        {
            host = "127.0.0.1",
            port,
            security = "none",
            from,
            maxPerHour = 36_000,
        };
        using var saved = await admin.PutAsJsonAsync(ServerPath, server, Cancellation);
        saved.EnsureSuccessStatusCode();
    }

    private static async Task StartMailingAsync(ApiProcess api, HttpClient admin)
    {
        using var campaign = await CampaignClient.CreateAsync(api, "gala", Cancellation);
        foreach (var number in Enumerable.Range(0, Tickets))
        {
            var booking = new
            {
                buyerEmail = $"guest{number}@example.com",
                tickets = new[] { new { id = Guid.NewGuid() } },
            };
            await PostAsync(admin, "/api/campaigns/gala/bookings", booking);
        }

        await PostAsync(admin, MailingPath, new { subject = "Your ticket", text = "See you soon." });
    }

    private static async Task PostAsync(HttpClient admin, string path, object body)
    {
        using var response = await admin.PostAsJsonAsync(path, body, Cancellation);
        response.EnsureSuccessStatusCode();
    }
}
