using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

/// <summary>
/// Restores a backup in which an email and a webhook event wait for each of two attendees. Ada was erased afterwards.
/// </summary>
public sealed class RestoredErasureTests : IAsyncLifetime
{
    private const string Campaign = "/api/campaigns/fair";
    private const string SlowKind = "slow";

    private readonly FakePersonalDataHandler _slow = new(SlowKind, "large");
    private readonly Guid _ada = Guid.NewGuid();
    private MailServer _smtp = null!;
    private WebhookReceiver _receiver = null!;
    private ApiServer _api = null!;
    private HttpClient _client = null!;
    private RecoveringReader _door = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _smtp = await MailServer.StartAsync();
        _receiver = await WebhookReceiver.StartAsync();
        _receiver.ResponseStatusCode = 500;
        _api = await ApiServer.StartAsync(
            services => services.AddSingleton<IPersonalDataHandler>(_slow),
            GetSettings(sendsMail: false)
        );
        _client = new HttpClient { BaseAddress = _api.BaseAddress };
        _client.DefaultRequestHeaders.Authorization = new("Bearer", ApiFactory.AdminToken);
        await RecoveringReader.CreateCampaignWithTicketAsync(_client);
        string[] events = ["tally.first_entry"];
        await PostAsync(
            "/api/webhooks",
            new
            {
                name = "CRM",
                url = _receiver.Url,
                email = "it@example.org",
                events,
            }
        );
        _door = await RecoveringReader.CreateAsync(_client, "North");
        await AddAttendeeAsync(_ada, "Lovelace");
        await AddAttendeeAsync(Guid.NewGuid(), "Hopper");
        var tables = _api.Services.GetRequiredService<Tables>();
        const string CountSql = "SELECT (SELECT count(*) FROM tally_outbox) + (SELECT count(*) FROM webhook_delivery)";
        await Eventually.TrueAsync(async () =>
            await tables.FindAsync<int>(CountSql, parameters: null, Cancellation) == 4
        );
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _api.DisposeAsync();
        await _receiver.DisposeAsync();
        await _smtp.DisposeAsync();
    }

    [Fact]
    public async Task Start_InterruptedBeforeTheErasuresEnd_ServesAndSendsNothingUntilTheyHave()
    {
        _slow.Unfinished.Add("large");
        await RestoreAsync();
        await _api.RestartAsync(GetSettings(sendsMail: true));

        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync("/healthz"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetStatusAsync("/readyz"));
        var statuses = await Task.WhenAll(GetStatusAsync($"{Campaign}/certificates"), GetStatusAsync("/console"));
        Assert.All(statuses, status => Assert.Equal(HttpStatusCode.ServiceUnavailable, status));
        Assert.Equal(0, _receiver.UnreadCount);

        _slow.Unfinished.Clear();

        await AssertOnlyTheOtherAttendeeIsLeftAsync();
    }

    [Fact]
    public async Task Start_WhenAnErasureFails_WithholdsAndReportsItsRecordAndServesTheRest()
    {
        await _api
            .Services.GetRequiredService<Tables>()
            .WriteAsync(
                """
                CREATE TRIGGER fault BEFORE UPDATE ON tally_certificate WHEN new.erased
                BEGIN SELECT RAISE(ABORT, 'The row is damaged.'); END
                """,
                parameters: null,
                Cancellation
            );

        await RestoreAsync();

        await AssertOnlyTheOtherAttendeeIsLeftAsync();
        await _client.WaitForStatusProblemAsync("withheld");
        await _api.RestartAsync(GetSettings(sendsMail: true));
        var certificate = _api.Services.GetRequiredService<IGrainFactory>().GetCertificateGrain(_ada);
        await Assert.ThrowsAsync<DependencyUnavailableException>(() => certificate.GetAsync());
        var downloaded = await _api
            .Services.GetRequiredService<CertificateStore>()
            .ReadChangesAsync("fair", after: 0, limit: 10, new ShownDetails([]), Cancellation);
        Assert.DoesNotContain("Lovelace", JsonSerializer.Serialize(downloaded), StringComparison.Ordinal);
        Assert.Contains("Hopper", JsonSerializer.Serialize(downloaded), StringComparison.Ordinal);

        await _api
            .Services.GetRequiredService<Tables>()
            .WriteAsync("DROP TRIGGER fault", parameters: null, Cancellation);
        await PostAsync($"{Campaign}/certificates/{_ada}/erasure", new { });

        var withheld = _api.Services.GetRequiredService<WithheldRecords>();
        await Eventually.TrueAsync(() => !withheld.Contains("attendee", _ada));
        Assert.True((await certificate.GetAsync())!.Erased);
    }

    [Fact]
    public async Task Withhold_ABuyer_DeletesOnlyTheEmailsToHer()
    {
        var tickets = new[] { new { id = Guid.NewGuid(), name = "Sam Wirt" } };
        await PostAsync(
            $"{Campaign}/bookings",
            new
            {
                buyerName = "Jo Falk",
                buyerEmail = "falk@example.org",
                tickets,
                send = true,
            }
        );
        var tables = _api.Services.GetRequiredService<Tables>();
        await Eventually.TrueAsync(async () => await CountMailsAsync() == 3);
        var buyers = _api.Services.GetServices<IPersonalDataHandler>().Single(handler => handler.Kind == "buyer");
        var buyer = Assert.Single(await buyers.FindAsync(new("Jo Falk"), Cancellation));

        await buyers.WithholdAsync(buyer.Id, Cancellation);

        Assert.Equal(2, await CountMailsAsync());

        ValueTask<int> CountMailsAsync() =>
            tables.FindAsync<int>("SELECT count(*) FROM tally_outbox", parameters: null, Cancellation);
    }

    private string[] GetSettings(bool sendsMail) =>
        [
            $"--Mail:Enabled={sendsMail}",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={_smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=desk@example.org",
            "--Webhooks:InternalHosts=127.0.0.1",
        ];

    private async Task AddAttendeeAsync(Guid id, string name)
    {
        var tickets = new[]
        {
            new
            {
                id,
                name,
                email = $"{name}@example.org",
            },
        };
        await PostAsync(
            $"{Campaign}/bookings",
            new
            {
                reference = $"{id:N}"[..8],
                tickets,
                send = true,
            }
        );
        await _door.AskAsync($"{id}");
    }

    private async Task RestoreAsync()
    {
        var schemas = _api.Services.GetServices<ModuleSchema>().ToList();
        await _api.StopAsync();
        var data = new BackupSource(schemas, _api.DataPath, connectionString: null, uploadFolder: null);
        var options = new RestoreOptions
        {
            AdditionalErasures = [CreateErasure("attendee", $"{_ada}"), CreateErasure(SlowKind, "large")],
        };
        using var backup = new MemoryStream();
        await new BackupWriter(data, passphrase: null, new(), TimeProvider.System).WriteAsync(backup, Cancellation);
        backup.Position = 0;
        await new BackupRestorer(data, passphrase: null, options, TimeProvider.System).RestoreAsync(
            backup,
            replace: true,
            Cancellation
        );
        while (_receiver.UnreadCount > 0)
        {
            await _receiver.WaitForNextWebhookAsync();
        }

        _receiver.ResponseStatusCode = 204;
        await _api.RestartAsync(GetSettings(sendsMail: true));

        static KnownErasure CreateErasure(string kind, string id) =>
            new(kind, ErasureFingerprint.Compute(kind, id), TimeProvider.System.GetUtcNow(), id);
    }

    /// <remarks>Ada's email and event were queued first, so they would arrive first.</remarks>
    private async Task AssertOnlyTheOtherAttendeeIsLeftAsync()
    {
        await Eventually.TrueAsync(async () => await GetStatusAsync("/readyz") is HttpStatusCode.OK);
        string[] received =
        [
            await _client.GetStringAsync($"{Campaign}/certificates".ToUri(), Cancellation),
            await PostAsync("/api/privacy/search", new { term = "Lovelace" })
                + await PostAsync("/api/privacy/search", new { term = "Hopper" }),
            (await _smtp.WaitForNextMailAsync()).ToJsonString(),
            (await _receiver.WaitForNextWebhookAsync()).Body,
        ];
        Assert.All(received, text => Assert.DoesNotContain("Lovelace", text, StringComparison.OrdinalIgnoreCase));
        Assert.All(received, text => Assert.Contains("Hopper", text, StringComparison.OrdinalIgnoreCase));
    }

    private async Task<HttpStatusCode> GetStatusAsync(string path)
    {
        using var response = await _client.GetAsync(path.ToUri(), Cancellation);
        return response.StatusCode;
    }

    private async Task<string> PostAsync(string path, object body)
    {
        using var response = await _client.PostAsJsonAsync(path, body, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, text);
        return text;
    }
}
