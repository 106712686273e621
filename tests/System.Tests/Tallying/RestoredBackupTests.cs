namespace Actors.SystemTests.Tallying;

/// <summary>
/// Tests syncing after the database was restored from a backup, when a phone's cursor is ahead of the scan log.
/// </summary>
public sealed class RestoredBackupTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Sync_WithACursorNewerThanTheBackup_ReturnsEveryEvent()
    {
        await using var server = await ApiProcess.StartAsync(Cancellation);
        using var client = server.CreateClient();
        var (reader, certificates) = await CreateCampaignAsync(client);
        var kept = await ScanAsync(client, reader, certificates[0]);
        await RunApiCommandAsync(server, "backup - >evening.backup");
        await ScanAsync(client, reader, certificates[1]);
        var textCursor = (await SyncAsync(client, reader, since: ""))["timestamp"]!;
        var numericCursor = (await SyncAsync(client, reader, since: 1))["timestamp"]!;
        Assert.Equal(
            (JsonValueKind.String, JsonValueKind.Number),
            (textCursor.GetValueKind(), numericCursor.GetValueKind())
        );

        await server.KillAsync();
        Assert.StartsWith(
            "Restored and compared",
            await RunApiCommandAsync(server, "restore - --replace <evening.backup"),
            StringComparison.Ordinal
        );
        await server.RestartAsync(Cancellation);

        Assert.Equal([kept], await ReadEventsAsync(textCursor));
        Assert.Equal([kept], await ReadEventsAsync(numericCursor));
        var next = await ScanAsync(client, reader, certificates[2]);
        Assert.Contains(next, await ReadEventsAsync(textCursor));
        Assert.Contains(next, await ReadEventsAsync(numericCursor));

        async Task<List<string>> ReadEventsAsync(JsonNode cursor) =>
            [.. (await SyncAsync(client, reader, cursor))["events"]!.AsArray().Select(row => (string)row!["event"]!)];
    }

    private static async Task<(string Reader, string[] Certificates)> CreateCampaignAsync(HttpClient client)
    {
        using var created = await client.PutAsJsonAsync(
            "/api/campaigns/fair".ToUri(),
            new { name = "The fair" },
            Cancellation
        );
        created.EnsureSuccessStatusCode();
        var certificates = new string[3];
        for (var i = 0; i < certificates.Length; i++)
        {
            using var certificate = await client.PostAsJsonAsync(
                "/qrcode/fair/save-certificate/".ToUri(),
                new { data = new { name = "Ada" } },
                Cancellation
            );
            certificates[i] = (string)(await TallyCampaign.ReadDataAsync(certificate))["uuid"]!;
        }

        using var reader = await client.PostAsJsonAsync(
            "/qrcode/fair/save-reader/".ToUri(),
            new { name = "Gate", enable_tallying = true },
            Cancellation
        );
        return ((string)(await TallyCampaign.ReadDataAsync(reader))["uuid"]!, certificates);
    }

    private static async Task<string> ScanAsync(HttpClient client, string reader, string certificate)
    {
        var id = Guid.NewGuid().ToString();
        using var response = await client.PostAsJsonAsync(
            $"/pointage/?uuid={reader}".ToUri(),
            new { events = new[] { TallyCampaign.CreateScan(certificate, id) } },
            Cancellation
        );
        Assert.Equal("first", (string?)(await TallyCampaign.ReadDataAsync(response))["outcomes"]![id]!["outcome"]);
        return id;
    }

    private static async Task<JsonNode> SyncAsync(HttpClient client, string reader, object since)
    {
        using var response = await client.PostAsJsonAsync(
            $"/pointage/?uuid={reader}".ToUri(),
            new { events = Array.Empty<object>(), since },
            Cancellation
        );
        return await TallyCampaign.ReadDataAsync(response);
    }

    private static Task<string> RunApiCommandAsync(ApiProcess server, string command) =>
        new Shell(server.DataPath) { Variables = { ["Data__Path"] = server.DataPath } }.RunAsync(
            $"dotnet '{Programs.GetAssemblyPath(Programs.Api)}' {command}",
            Cancellation
        );
}
