namespace Actors.Api.Tests.Tallying;

/// <summary>A phone that knows more of the log than the server does, since a backup was restored.</summary>
public sealed class RestoredBackupTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("""{"events":[],"since":"CURSOR"}""")]
    [InlineData("""{"events":[],"since":CURSOR}""")]
    public async Task Sync_WithACursorOfAfterTheBackup_GetsEveryEvent(string question)
    {
        await using var server = await ApiProcess.StartAsync(Cancel);
        using var client = server.CreateClient();
        var (reader, certificates) = await PrepareAsync(client);
        var isNumber = !question.Contains('"' + "CURSOR", StringComparison.Ordinal);

        var kept = await ScanAsync(client, reader, certificates[0]);
        await RunAsync(server, "backup - >evening.backup");
        await ScanAsync(client, reader, certificates[1]);
        var cursor = (await SyncAsync(client, reader, isNumber ? """{"events":[],"since":1}""" : """{"events":[],"since":""}"""))["timestamp"]!.ToString();

        await server.KillAsync();
        Assert.StartsWith("Restored and compared", await RunAsync(server, "restore - --replace <evening.backup"), StringComparison.Ordinal);
        await server.RestartAsync(Cancel);
        var later = (await SyncAsync(client, reader, question.Replace("CURSOR", cursor, StringComparison.Ordinal)))["events"]!.AsArray().Select(e => (string)e!["event"]!).ToList();
        var next = await ScanAsync(client, reader, certificates[2]);
        var last = (await SyncAsync(client, reader, question.Replace("CURSOR", cursor, StringComparison.Ordinal)))["events"]!.AsArray().Select(e => (string)e!["event"]!);

        Assert.Equal([kept], later);
        Assert.Contains(next, last);
    }

    private static async Task<(string Reader, string[] Certificates)> PrepareAsync(HttpClient client)
    {
        using var made = await client.PutAsJsonAsync("/api/campaigns/fair".ToUri(), new { name = "The fair" }, Cancel);
        made.EnsureSuccessStatusCode();
        var certificates = new string[3];
        for (var i = 0; i < certificates.Length; i++)
        {
            using var certificate = await client.PostAsJsonAsync("/qrcode/fair/save-certificate/".ToUri(), new { data = new { name = "Ada" } }, Cancel);
            certificates[i] = (string)(await TallyCampaign.DataAsync(certificate))["uuid"]!;
        }

        using var reader = await client.PostAsJsonAsync("/qrcode/fair/save-reader/".ToUri(), new { name = "Gate", enable_tallying = true }, Cancel);
        return ((string)(await TallyCampaign.DataAsync(reader))["uuid"]!, certificates);
    }

    private static async Task<string> ScanAsync(HttpClient client, string reader, string certificate)
    {
        var id = Guid.NewGuid().ToString();
        using var answer = await client.PostAsJsonAsync($"/pointage/?uuid={reader}".ToUri(), new { events = new[] { TallyCampaign.Scan(certificate, id) } }, Cancel);
        Assert.Equal("first", (string?)(await TallyCampaign.DataAsync(answer))["outcomes"]![id]!["outcome"]);
        return id;
    }

    private static async Task<JsonNode> SyncAsync(HttpClient client, string reader, string body)
    {
        using var answer = await client.PostAsync($"/pointage/?uuid={reader}".ToUri(), TallyCampaign.Json(body), Cancel);
        return await TallyCampaign.DataAsync(answer);
    }

    private static Task<string> RunAsync(ApiProcess server, string command) =>
        new Shell(server.DataPath) { Variables = { ["Data__Path"] = server.DataPath } }.RunAsync($"dotnet '{Programs.PathOf(Programs.Api)}' {command}", Cancel);
}
