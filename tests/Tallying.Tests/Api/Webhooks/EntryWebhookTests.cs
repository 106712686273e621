using static Actors.Tallying.Tests.Api.CampaignWebhook;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the webhook events of entries, with the balance that a receiver then reads.</summary>
public sealed class EntryWebhookTests(SharedApiFactory api) : IAsyncLifetime
{
    private TallyCampaign _campaign = null!;
    private CampaignWebhook _hook = null!;
    private TestDoor _door = null!;
    private string _pass = null!;

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        _hook = await CreateAsync(_campaign.StaffClient, _campaign.Slug, "entry", "entry_undone");
        await _campaign.PutAsync(
            "/ticket-types/card",
            new
            {
                policy = "limited",
                max = 10,
                isPass = true,
            }
        );
        _pass = await _campaign.NewCertificateAsync(new { data = new { name = "Ada" }, type = "card" });
        _door = await TestDoor.CreateAsync(_campaign);
    }

    public async ValueTask DisposeAsync()
    {
        await _hook.DisposeAsync();
        _campaign.Dispose();
    }

    [Fact]
    public async Task Entries_ThatAreRepeatedUndoneAndVoided_AreEachReportedOnce()
    {
        DoorEvent[] entries = [new(_pass, "admitted"), new(_pass, "admitted"), new(_pass, "admitted")];
        await _door.UploadAsync([.. entries, new DoorEvent(_pass, "left", "exit")]);
        await _door.UploadAsync(entries);
        var entered = await _hook.ExpectAsync("entry scanner 1", "entry scanner 1", "entry scanner 1");

        await _door.SendAsync(CreateUndo(entries[0]));
        await _door.SendAsync(CreateUndo(entries[0]));
        await PostAsync($"readers/{_door.Reader}/void");
        await PostAsync($"certificates/{_pass}/check-in");

        var later = await _hook.ExpectAsync(
            "entry_undone scanner 1",
            "entry_undone apiKey bulkAction 2",
            "entry apiKey 1"
        );
        Assert.Equivalent(
            entries.Select(entry => entry.Event),
            entered.Select(entry => GetMember(entry, "scan")),
            strict: true
        );
        Assert.Equal((entries[0].Event, "main"), (GetMember(later[0], "scan"), GetMember(later[0], "zone")));
        Assert.Equal(9, await GetEntriesLeftAsync());
    }

    [Fact]
    public async Task Entry_UploadedAndUndoneAfterTwoReplacements_KeepsItsIdAndTheBalanceRight()
    {
        var late = new DoorEvent(_pass, "admitted") { Timestamp = (await DoorEvent.CreatePastTimesAsync(1))[0] };
        var second = await PostAsync($"certificates/{_pass}/replace");
        var third = (string)(await PostAsync($"certificates/{second["id"]}/replace"))["id"]!;

        await _door.SendAsync(late);
        Assert.Equal(9, await GetEntriesLeftAsync());
        await _hook.ExpectAsync("entry scanner 1");
        var certificates = api.Services.GetRequiredService<CertificateStore>();
        await Eventually.TrueAsync(async () =>
            (await certificates.FindAsync(Guid.Parse(third))).State.Zones.Length == 1
        );

        await PostAsync($"certificates/{third}/scans/{late.Event}/undo");
        await PostAsync($"certificates/{third}/check-in");

        var events = await _hook.ExpectAsync("entry_undone apiKey 1", "entry apiKey 1");
        Assert.Equal((late.Event, _pass), (GetMember(events[0], "scan"), GetMember(events[0], "ticket")));
        Assert.Equal(9, await GetEntriesLeftAsync());
    }

    [Fact]
    public async Task Entry_WhoseUndoArrivedFirst_IsNotReported()
    {
        var mistake = new DoorEvent(_pass, "admitted");
        await _door.SendAsync(CreateUndo(mistake));
        await _door.SendAsync(mistake);

        await PostAsync($"certificates/{_pass}/check-in");

        await _hook.ExpectAsync("entry apiKey 1");
    }

    private static DoorEvent CreateUndo(DoorEvent entry) =>
        new(entry.Certificate, Answer: null, "undo") { Related = entry.Event };

    private async Task<int?> GetEntriesLeftAsync() =>
        (int?)(await _campaign.GetAsync($"/certificates/{_pass}/pass"))["entriesLeft"];

    private async Task<JsonNode> PostAsync(string path)
    {
        using var response = await _campaign.StaffClient.PostAsync(
            $"/api/campaigns/{_campaign.Slug}/{path}".ToUri(),
            content: null,
            TestContext.Current.CancellationToken
        );
        var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {text}");
        return text is "" ? new JsonObject() : JsonNode.Parse(text)!;
    }
}
