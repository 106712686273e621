using static Actors.ApiKit.ConnectedOffice;

namespace Actors.Permits.Tests.Api;

public sealed class PermitWebhookTests : IAsyncLifetime
{
    private const string InternalHosts = "--Webhooks:InternalHosts=127.0.0.1";
    private const long Number = 810_001;
    private const string Key = "manual_810001";
    private const string Permit = $"/api/permits/{Key}";
    private const int MaxRounds = 20;

    private static readonly string[] s_types =
    [
        "permit.issued",
        "permit.changed",
        "permit.renewed",
        "permit.withdrawn",
        "permit.reinstated",
        "permit.deleted",
        "permit.erased",
    ];

    private WebhookReceiver _portal = null!;
    private ConnectedOffice _office = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _portal = await WebhookReceiver.StartAsync();
        _office = await StartAsync(InternalHosts);
        var webhook = new
        {
            name = "Portal",
            url = _portal.Url,
            email = "it@example.org",
            events = s_types,
        };
        await _office.PostAsync("/api/webhooks", webhook);
    }

    public async ValueTask DisposeAsync()
    {
        await _office.DisposeAsync();
        await _portal.DisposeAsync();
    }

    [Fact]
    public async Task EnteredPermit_WithEachChangeRepeated_HasOneEventForEach()
    {
        var entry = new JsonObject
        {
            ["number"] = Number,
            ["lastName"] = "Lovelace",
            ["birthDate"] = BirthDate,
            ["starts"] = "2026-01-01",
            ["ends"] = "2026-12-31",
            ["reference"] = "form-7",
        };
        await TwiceAsync(() => _office.PostAsync("/api/permits", entry));
        var issued = Assert.Single(await ReceiveAsync());
        Assert.Equal(
            $$"""{"actor":"apiKey","via":null,"items":[{"id":"{{Key}}","number":{{Number}},"reference":"form-7"}]}""",
            issued.Data.ToJsonString()
        );
        var fetched = await _office.GetAsync($"/api/permits/{issued.Data["items"]![0]!["id"]}");
        Assert.Equal("Lovelace", (string?)fetched["lastName"]);

        entry["purpose"] = "Stall";
        await TwiceAsync(() => _office.SendAsync(HttpMethod.Put, Permit, entry));
        await TwiceAsync(() =>
            _office.PostAsync($"{Permit}/renew", new { starts = "2027-01-01", ends = "2027-12-31" })
        );
        await TwiceAsync(() => _office.PostAsync($"{Permit}/withdraw"));
        await TwiceAsync(() => _office.PostAsync($"{Permit}/reinstate"));
        await _office.SendAsync(HttpMethod.Delete, Permit, body: null);

        Assert.Equal(
            ["permit.changed", "permit.renewed", "permit.withdrawn", "permit.reinstated", "permit.deleted"],
            (await ReceiveAsync()).Select(received => received.Type)
        );

        // The new permit has the first one's key and version.
        await _office.PostAsync("/api/permits", entry);
        var records = new[] { new { kind = "dossier", id = Key } };
        await _office.PostAsync("/api/privacy/erasures", new { records });
        await _office.Clock.SettleAsync();
        Assert.Equal(["permit.issued", "permit.erased"], (await ReceiveAsync()).Select(received => received.Type));

        static async Task TwiceAsync(Func<Task> request)
        {
            await request();
            await request();
        }
    }

    [Fact]
    public async Task BulkChanges_AndTheirUndos_HaveOneEventEach()
    {
        using var client = _office.Api.CreateClient();
        using var file = new StringContent(
            $"""
            Permit number,Surname,Date of birth,Start date,End date
            810001,Lovelace,{BirthDate},2026-01-01,2026-12-31
            810002,Hopper,{BirthDate},2026-01-01,2026-12-31
            """,
            Encoding.UTF8,
            "text/csv"
        );
        const string Both = "manual_810001 manual_810002";

        using var imported = await client.PostAsync("/api/permits/import?suggestions=true".ToUri(), file, Cancellation);
        var importId = (string)(await imported.ReadJsonAsync())["id"]!;
        Assert.Equal([$"permit.issued apiKey/import {Both}"], await SummarizeAsync());

        var term = new { starts = "2027-01-01", ends = "2027-12-31" };
        await _office.PostAsync("/api/permits/renew", new { permits = Both.Split(' ').Select(id => new { id, term }) });
        Assert.Equal([$"permit.renewed apiKey/bulkAction {Both}"], await SummarizeAsync());

        var renewal = (await _office.GetAsync("/api/permits/imports"))["items"]![0]!["id"];
        await _office.PostAsync($"/api/permits/imports/{renewal}/undo");
        Assert.Equal([$"permit.changed apiKey/undo {Both}"], await SummarizeAsync());

        await _office.PostAsync($"/api/permits/imports/{importId}/undo");
        Assert.Equal([$"permit.deleted apiKey/undo {Both}"], await SummarizeAsync());
    }

    [Fact]
    public async Task Dossier_ThatGrantsAndStopsGranting_IsReportedOnlyWhileItHasAPermit()
    {
        const int Third = 7_000_003;
        var dossier = new DemarcheDossier(Third);
        Assert.Empty(await ReadSourceAsync(dossier.WithState("en_instruction")));
        Assert.Equal([$"permit.issued source/import {dossier.Key}"], await ReadSourceAsync(new(Third)));
        Assert.Empty(await ReadSourceAsync(new DemarcheDossier(Third).WithMessage("ada@example.org", 1)));

        var corrected = new DemarcheDossier(Third);
        corrected.Json["champs"]![3]!["stringValue"] = "Place de la gare";
        Assert.Equal([$"permit.changed source/import {dossier.Key}"], await ReadSourceAsync(corrected));

        var refused = new DemarcheDossier(Third).WithState("refuse");
        Assert.Equal([$"permit.deleted source/import {dossier.Key}"], await ReadSourceAsync(refused));
        await _office.SendAsync(HttpMethod.Delete, $"/api/dossiers/{dossier.Key}", body: null);
        Assert.Empty(await SummarizeAsync());

        async Task<List<string>> ReadSourceAsync(DemarcheDossier version)
        {
            _office.Source.Now += TimeSpan.FromHours(1);
            _office.Source.Put(version);
            await _office.Clock.AdvanceAsync(TimeSpan.FromHours(1));
            return await SummarizeAsync();
        }
    }

    [Fact]
    public async Task Keep_AfterADisconnection_IssuesTheNewIdsAndDeletesTheOld()
    {
        await _office.DisconnectAsync();
        var completeOrigin = (string?)(await _office.GetAsync($"{SourcePath}/earlier-dossiers"))["completeOrigin"];

        await _office.PostAsync($"{SourcePath}/earlier-dossiers/keep", new { completeOrigin });

        Assert.Equal(
            [
                $"permit.issued apiKey/bulkAction manual_{First} manual_{Second}",
                $"permit.deleted apiKey/bulkAction 4321-{First} 4321-{Second}",
            ],
            await SummarizeAsync()
        );
    }

    [Fact]
    public async Task Retention_AfterTheDateIsConfirmed_ReportsTheDeletedPermits()
    {
        await _office.DisconnectAsync();
        await _office.Clock.AdvanceAsync(TimeSpan.FromDays(400));

        await _office.PostAsync("/api/status/confirm-date", new { date = $"{_office.Clock.GetUtcNow():yyyy-MM-dd}" });
        await _office.Clock.AdvanceAsync(TimeSpan.FromHours(1));

        Assert.Equal([$"permit.deleted system/bulkAction 4321-{First} 4321-{Second}"], await SummarizeAsync());
    }

    [Fact]
    public async Task Restore_ThatRepeatsAWithdrawal_ReportsItAgain()
    {
        var data = new BackupSource(
            TestModules.All.GetSchemas(),
            _office.Api.DataPath,
            connectionString: null,
            UploadStorage.Find(TestModules.All.GetSchemas())?.GetFolder(_office.Api.Services)
        );
        using var backup = new MemoryStream();
        await new BackupWriter(data, passphrase: null, new(), _office.Clock).WriteAsync(backup, Cancellation);
        await _office.PostAsync($"/api/permits/4321-{First}/withdraw");
        Assert.Single(await ReceiveAsync());

        await _office.Api.StopAsync();
        backup.Position = 0;
        await new BackupRestorer(data, passphrase: null, new(), _office.Clock).RestoreAsync(
            backup,
            replace: true,
            Cancellation
        );
        await _office.Api.RestartAsync(InternalHosts);
        await _office.Api.Services.GetRequiredService<RestoreGate>().WaitAsync(Cancellation);

        Assert.Equal([$"permit.withdrawn system/restore 4321-{First}"], await SummarizeAsync());
    }

    [Fact]
    public async Task SamplePermit_IsNotReported()
    {
        var grain = _office
            .Api.Services.GetRequiredService<IGrainFactory>()
            .GetDossierGrain(ManualPermits.GetSampleKey(Number));
        var entry = new PermitEntry("Ada", "Lovelace", new(1990, 12, 10), new(2026, 1, 1), new(2026, 12, 31), "Stall");

        Assert.Equal(SaveDossierStatus.Saved, await grain.EnterAsync(new EnterPermit(entry)));
        Assert.True(await grain.DeleteAsync());

        Assert.Empty(await ReceiveAsync());
    }

    /// <summary>Waits until the outbox is empty, and returns what has arrived since the last call.</summary>
    private async Task<List<ReceivedWebhook>> ReceiveAsync()
    {
        const string CountWaiting = "SELECT count(*) FROM webhook_delivery WHERE state = 0";
        var tables = _office.Api.Services.GetRequiredService<Tables>();
        for (var round = 0; await tables.FindAsync<long>(CountWaiting, parameters: null, Cancellation) > 0; round++)
        {
            Assert.InRange(round, 0, MaxRounds);
            await _office.Clock.SettleAsync();
        }

        var received = new List<ReceivedWebhook>();
        while (_portal.UnreadCount > 0)
        {
            received.Add(await _portal.WaitForNextWebhookAsync());
        }

        return received;
    }

    private async Task<List<string>> SummarizeAsync() =>
        (await ReceiveAsync()).ConvertAll(received =>
        {
            var ids = received.Data["items"]!.AsArray().Select(item => $"{item!["id"]}").Order(StringComparer.Ordinal);
            return $"{received.Type} {received.Data["actor"]}/{received.Data["via"]} {string.Join(' ', ids)}";
        });
}
