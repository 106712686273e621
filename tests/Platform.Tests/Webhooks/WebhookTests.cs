using Actors.Webhooks;

namespace Actors.Platform.Tests.Webhooks;

/// <summary>
/// Tests webhook delivery end to end, from the grain that raises an event to a real HTTP server. The clock is fake.
/// </summary>
public sealed partial class WebhookTests : IAsyncLifetime
{
    private const string WebhookId = "crm";

    private readonly string _secret = WebhookSender.CreateSecret();
    private WebhookReceiver _receiver = null!;
    private TallyWorld _world = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IGrainFactory Grains => _world.Cluster.Grains;

    private IServiceProvider Services => _world.Cluster.Services;

    private WebhookStore WebhookStore => Services.GetRequiredService<WebhookStore>();

    public async ValueTask InitializeAsync()
    {
        _receiver = await WebhookReceiver.StartAsync();
        _world = await TallyWorld.StartAsync(options =>
            options.ConfigureServices = services =>
            {
                AddConferenceServer(services);
                services
                    .AddSingleton(Options.Create(new WebhookOptions { InternalHosts = ["127.0.0.1"] }))
                    .AddSingleton<IPushSender>(
                        new ScriptedPushSender { Respond = _ => new(PushAnswerKind.Wrong, 400) }
                    );
            }
        );
        await WebhookStore.AddAsync(
            new(
                WebhookId,
                "CRM",
                _receiver.Url,
                string.Join(' ', WebhookEventTypes.All),
                "it@example.org",
                _secret,
                "https://example.org"
            ),
            Cancellation
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _world.DisposeAsync();
        await _receiver.DisposeAsync();
    }

    [Fact]
    public async Task Events_OfEachFeature_ArriveInOrder_SignedAndWithoutSecrets()
    {
        var (north, south, certificate) = (
            await _world.CreateReaderAsync("North"),
            await _world.CreateReaderAsync("South"),
            await _world.CreateCertificateAsync()
        );
        await WebhookStore.SetEnabledAsync(WebhookId, enabled: false, Cancellation);
        await ScanAsync(north, certificate);
        await PrintAsync("PIN001", "hall");
        await ScanAsync(north, certificate);
        await ScanAsync(south, certificate, offline: true);
        await ScanAsync(north, certificate, TallyEventType.Exit);
        await ScanAsync(north, certificate);
        await SaveDossierWithoutEndDateAsync();
        await SaveDossierWithoutEndDateAsync();
        await Grains
            .GetUserGrain("ada")
            .SubscribeDeviceAsync(
                new(new("https://push.example.org/1", [4], [1], Expires: null), "Chrome", Replaces: null)
            );
        await NotifyAsync("m1");
        await WebhookStore.SetEnabledAsync(WebhookId, enabled: true, Cancellation);

        var entry = await WaitForWebhookEventAsync("tally.first_entry");
        Assert.Equal(
            $"fair {certificate} Ada North",
            $"{entry["campaign"]} {entry["certificate"]} {entry["holder"]!["name"]} {entry["scan"]!["reader"]}"
        );
        Assert.Equal(
            """{"terminal":"hall","member":null,"sheets":1}""",
            (await WaitForWebhookEventAsync("print.printed")).ToJsonString()
        );
        var conflict = await WaitForWebhookEventAsync("tally.conflict");
        Assert.Equal("North South", $"{conflict["first"]!["reader"]} {conflict["later"]!["reader"]}");
        Assert.DoesNotMatch($"{north}|{south}|seat", $"{entry}{conflict}");
        var alert = await WaitForWebhookEventAsync("alert.opened");
        Assert.Equal("123-456789 101", $"{alert["dossier"]} {alert["code"]}");
        var message = await WaitForWebhookEventAsync("message.failed");
        Assert.Equal("m1 ada failed", $"{message["message"]} {message["user"]} {message["state"]}");
        Assert.Equal(
            """{"message":"m1","items":[{"user":"ada","reason":"undelivered"}]}""",
            (await WaitForWebhookEventAsync("message.unreached")).ToJsonString()
        );
        await NotifyAsync($"meeting-{Guid.NewGuid():N}");
        Assert.Null((await WaitForWebhookEventAsync("message.failed"))["message"]);
        Assert.Null((await WaitForWebhookEventAsync("message.unreached"))["message"]);
    }

    [Fact]
    public async Task Webhook_FailingForADay_IsDisabledAndReportedByMail_AndCatchesUpWhenReenabled()
    {
        _receiver.ResponseStatusCode = 500;
        await PrintAsync("PIN001", "first");
        await PrintAsync("PIN002", "second");
        while (await WebhookStore.FindAsync(WebhookId, Cancellation) is { Enabled: true } hook)
        {
            // Jump to five seconds before the next retry. Advance the last seconds in small steps, so that the test
            // notices if the retry comes too early.
            var remaining = (hook.RetryAt ?? _world.Now) - _world.Now;
            _world.AdvanceSeconds(Math.Max(0, remaining.TotalSeconds - 5));
            await AdvanceUntilAsync(async () =>
                (await WebhookStore.FindAsync(WebhookId, Cancellation))!.Failures > hook.Failures
            );
        }

        var posts = new List<ReceivedWebhook>();
        while (_receiver.UnreadCount > 0)
        {
            posts.Add(await _receiver.WaitForNextWebhookAsync());
        }

        int[] minimumWaits = [5, 30, 120, 600, 1_800, 3_600, 7_200, 14_400, 14_400, 21_600, 25_200];
        var times = posts.Select(post => long.Parse(post.Timestamp)).ToList();
        Assert.Equal(minimumWaits.Length + 1, posts.Count);
        Assert.Single(posts.DistinctBy(post => (post.Id, post.Body)));
        Assert.All(minimumWaits, (wait, index) => Assert.True(times[index + 1] - times[index] >= wait));
        var mail = Assert.Single(
            await Services.GetRequiredService<MailStore>().ClaimDueAsync(_world.Now, _world.Now, 10, Cancellation)
        );
        Assert.Matches(
            @"it@example.org.*Webhook d\\u00E9sactiv\\u00E9\\u00A0: CRM.*https://example.org/console/webhooks/crm",
            Encoding.UTF8.GetString(mail.Payload)
        );
        var waiting = mail.ToWaiting();
        var reviewer = Services.GetServices<IMailReviewer>().Single(one => one.CanReview(waiting.Mail.Id));
        Assert.NotNull(await reviewer.ReviewAsync(waiting, Cancellation));

        _receiver.ResponseStatusCode = 200;
        await ScanAsync(await _world.CreateReaderAsync(), await _world.CreateCertificateAsync());
        await AdvanceUntilAsync(async () =>
            await Services.GetRequiredService<WebhookQueue>().CountWaitingAsync(WebhookId, Cancellation) == 3
        );
        Assert.Equal(0, _receiver.UnreadCount);
        await WebhookStore.SetEnabledAsync(WebhookId, enabled: true, Cancellation);

        Assert.Equal("first", (string?)(await WaitForWebhookEventAsync("print.printed"))["terminal"]);
        Assert.Equal("second", (string?)(await WaitForWebhookEventAsync("print.printed"))["terminal"]);
        await WaitForWebhookEventAsync("tally.first_entry");
        Assert.Null(await reviewer.ReviewAsync(waiting, Cancellation));
    }

    partial void AddConferenceServer(IServiceCollection services);

    private async Task ScanAsync(
        Guid reader,
        Guid certificate,
        TallyEventType type = TallyEventType.Seen,
        bool offline = false
    )
    {
        await _world.ScanAsync(reader, new(Guid.NewGuid(), certificate, _world.Now, offline, type));
        _world.AdvanceSeconds(1);
    }

    private async Task PrintAsync(string pin, string terminal)
    {
        var file = new QueuedFile(
            Guid.NewGuid(),
            pin,
            $"{pin}.pdf",
            PrintOptions.Default,
            Sheets: 1,
            Owner: null,
            Guid.NewGuid(),
            "a.pdf",
            ExpiresAt: null
        );
        var grain = Grains.GetTerminalGrain(terminal);
        await grain.QueueJobAsync(new(Guid.NewGuid(), Token: null, [file], IsLookup: true));
        await grain.TryMarkFileDownloadedAsync(file.StoredName);
        _world.AdvanceSeconds(1);
    }

    private async Task SaveDossierWithoutEndDateAsync()
    {
        var dossier = new SampleDossier()
            .WithState("closed", _world.Now)
            .WithDates(new DateOnly(2026, 1, 1), ends: null);
        var (record, _) = Services.GetRequiredService<DossierReader>().Read(JsonElement.Parse(dossier.ToString()));
        await Grains.GetDossierGrain(dossier.Key).SaveAsync(record!, isBulk: false);
        _world.AdvanceSeconds(1);
    }

    private async Task NotifyAsync(string id)
    {
        var content = new NotificationContent(
            "permits",
            "Ready",
            "",
            Url: null,
            Icon: null,
            Image: null,
            Locale: null,
            [],
            Ttl: 604_800,
            Urgency.Normal,
            Topic: null,
            ValidFrom: null,
            ValidTo: null
        );
        await Grains.GetMessageGrain(id).SendAsync(new SendMessage([1], content, "ada", [], Group: null));
    }

    private async Task<JsonNode> WaitForWebhookEventAsync(string type)
    {
        await AdvanceUntilAsync(() => Task.FromResult(_receiver.UnreadCount > 0));
        var post = await _receiver.WaitForNextWebhookAsync();
        Assert.Equal(type, post.Type);
        Assert.True(post.IsSignedWith(_secret));
        return post.Data;
    }

    private Task AdvanceUntilAsync(Func<Task<bool>> condition, int stepSeconds = 1) =>
        Poll.UntilAsync(
            () =>
            {
                _world.AdvanceSeconds(stepSeconds);
                return condition();
            },
            Cancellation
        );
}
