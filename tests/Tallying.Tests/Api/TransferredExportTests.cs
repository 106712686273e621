using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests that each holder of a transferred card exports only their own use of it.</summary>
public sealed class TransferredExportTests(SharedApiFactory api) : IAsyncLifetime
{
    private TallyCampaign _campaign = null!;
    private string _former = null!;
    private string _next = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IPersonalDataHandler Handler =>
        api.Services.GetServices<IPersonalDataHandler>().Single(handler => handler.Kind == "attendee");

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        await _campaign.PutAsync(
            "/ticket-types/card",
            new
            {
                policy = "limited",
                max = 10,
                isPass = true,
            }
        );
        _former = await _campaign.NewCertificateAsync(new { data = new { name = "Ada Veld" }, type = "card" });
        await UseAsync(_former, "North", topUp: 3);
        _next = await PostAsync($"{_former}/transfer", new { data = new { name = "Bo Kern" } });
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Export_OfTheNewHolder_HasNoScanOfTheFormerOne() =>
        Assert.Empty(await ExportAsync(_next, "scans", "type"));

    [Fact]
    public async Task Export_OfTheNewHolder_HasNoTopUpOfTheFormerOne() =>
        Assert.Empty(await ExportAsync(_next, "extensions", "entries"));

    [Fact]
    public async Task Export_AfterTheNewHolderUsedAndReplacedTheCard_SeparatesTheHolders()
    {
        await UseAsync(_next, "South", topUp: 5);
        var replacement = await PostAsync($"{_next}/replace", new { });

        Assert.Equal(["South"], await ExportAsync(replacement, "scans", "readerName"));
        Assert.Equal(["5"], await ExportAsync(replacement, "extensions", "entries"));
        Assert.Equal(["North"], await ExportAsync(_former, "scans", "readerName"));
        Assert.Equal(["3"], await ExportAsync(_former, "extensions", "entries"));
    }

    [Fact]
    public async Task Export_AfterTheNewHolderReplacedAnUnusedCard_HasNoUndoOfTheFormerOnesScans() =>
        Assert.Empty(await ExportAsync(await PostAsync($"{_next}/replace", new { }), "scans", "type"));

    [Fact]
    public async Task Export_AfterRetentionDeletedTheOriginalScans_StillHasNoneOfTheirCopies()
    {
        await api
            .Services.GetRequiredService<Tables>()
            .WriteAsync(
                "DELETE FROM tally_event WHERE certificate = @id",
                new { id = Guid.Parse(_former) },
                Cancellation
            );

        Assert.Empty(await ExportAsync(_next, "scans", "type"));
    }

    private async Task UseAsync(string ticket, string door, int topUp)
    {
        var reader = await _campaign.NewOldReaderAsync(door);
        await _campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(ticket) } });
        await PostAsync($"{ticket}/check-out", new { });
        await _campaign.PutAsync($"/certificates/{ticket}/pass/extensions/{Guid.NewGuid()}", new { entries = topUp });
    }

    /// <summary>Returns the distinct values that a field has in a section, except the empty one.</summary>
    private async Task<List<string>> ExportAsync(string ticket, string section, string field)
    {
        var sections = await Handler.ExportAsync(ticket, Cancellation);
        var fields = sections!
            .Where(part => part.Name == section)
            .SelectMany(part => part.Items)
            .SelectMany(item => item);
        return [.. fields.Where(item => item.Name == field).Select(item => $"{item.Value}").Except([""])];
    }

    /// <returns>The ID in the response, if it has one.</returns>
    private async Task<string> PostAsync(string path, object body)
    {
        using var response = await _campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/certificates/{path}",
            body,
            Cancellation
        );
        return $"{(await response.EnsureSuccessStatusCode().ReadJsonAsync())["id"]}";
    }
}
