namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the recovery of scans that the database has lost.</summary>
public sealed class RecoveryTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Sync_AfterTheFilesWereCopiedBack_StartsAnEpochInWhichTheScanReturns()
    {
        await using var api = await ApiServer.StartAsync();
        using var client = api.CreateClient();
        var ticket = await RecoveringReader.CreateCampaignWithTicketAsync(client);
        var north = await RecoveringReader.CreateAsync(client, "North");
        var south = await RecoveringReader.CreateAsync(client, "South");
        await api.StopAsync();
        var file = Path.Combine(api.DataPath, SqliteDatabase.TablesFileName);
        File.Copy(file, $"{file}.copy");
        await api.RestartAsync();
        Assert.Equal("admitted", await north.AskAsync(ticket));
        await north.WaitForReceiptAsync();
        await api.StopAsync();
        File.Move($"{file}.copy", file, overwrite: true);
        await api.RestartAsync();

        Assert.Equal("admitted", await south.AskAsync(ticket));
        await Poll.UntilAsync(async () => (Guid)(await north.SyncAsync())["epoch"]! != Guid.Empty, Cancellation);
        await north.ResendAsync();
        await north.ResendAsync();

        await north.AssertRecoveredWithConflictAsync();
        var status = await client.GetFromJsonAsync<JsonNode>("/api/status".ToUri(), Cancellation);
        var findings = status!["findings"]!.ToJsonString();
        Assert.Contains("have brought back: 1.", findings, StringComparison.Ordinal);
        Assert.Contains("especially erasures and revocations", findings, StringComparison.Ordinal);
        Assert.Contains("failover or restore: South.", findings, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sync_WithAForgedReceipt_StartsNoEpoch()
    {
        await using var api = await ApiServer.StartAsync();
        using var client = api.CreateClient();
        var ticket = await RecoveringReader.CreateCampaignWithTicketAsync(client);
        var north = await RecoveringReader.CreateAsync(client, "North");
        await north.AskAsync(ticket);
        await north.WaitForReceiptAsync();
        var signedTime = north.Receipt.Split('.', 2)[1];
        await api.RestartAsync();

        foreach (var forged in new[] { $"{Guid.NewGuid():N}.{signedTime}", $"{Guid.NewGuid():N}.{long.MaxValue}.x" })
        {
            // A new receipt is issued only after the old one was checked.
            north.Receipt = forged;
            await north.WaitForReceiptAsync();
            Assert.Equal(Guid.Empty, (Guid)(await north.SyncAsync())["epoch"]!);
        }
    }

    [Fact]
    public async Task Resend_WithoutALoss_StartsNoEpochAndCannotBackdateAScan()
    {
        await using var api = await ApiServer.StartAsync();
        using var client = api.CreateClient();
        var ticket = await RecoveringReader.CreateCampaignWithTicketAsync(client);
        var north = await RecoveringReader.CreateAsync(client, "North");
        await north.AskAsync(ticket);
        await north.WaitForReceiptAsync();
        await api.RestartAsync();
        await north.WaitForReceiptAsync();

        north.Scans[0]["event"] = Guid.NewGuid().ToString();
        await north.ResendAsync();

        var data = await north.SyncAsync();
        Assert.Equal(Guid.Empty, (Guid)data["epoch"]!);
        Assert.True((double)data["events"]![1]!["timestamp"]! > (double)north.Scans[0]["timestamp"]!);
    }
}
