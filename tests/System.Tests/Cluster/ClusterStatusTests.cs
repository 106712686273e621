using Actors.Api.Auth;
using Actors.Api.Operations;
using Npgsql;

namespace Actors.SystemTests.Cluster;

public sealed class ClusterStatusTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Scans_WhileASiloWaitsForALockedTable_AreAFindingThatNamesTheDatabase()
    {
        var database = await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();
        await using var silo = await SiloProcess.StartAsync(database, Cancellation);
        await using var api = new ApiFactory { Settings = { ["ConnectionStrings:Actors"] = database } };
        using var client = api.CreateClientWithToken();
        await client.GetUntilAsync("/api/status", status => (bool)status["grainsAnswer"]!);
        using var created = await client.PutAsJsonAsync("/api/campaigns/fair", new { name = "Fair" }, Cancellation);
        var reader = await SaveAsync(client, "save-reader", new { name = "Gate", enable_tallying = true });
        var ticket = new { data = new { name = "Ada" } };
        var tickets = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => SaveAsync(client, "save-certificate", ticket))
        );
        await ScanAsync(api, reader, tickets[0]);
        api.Services.DetectSlowRequests();

        await using (var connection = new NpgsqlConnection(database))
        {
            await connection.OpenAsync(Cancellation);
            await using var transaction = await connection.BeginTransactionAsync(Cancellation);
            await using var locking = new NpgsqlCommand("LOCK TABLE tally_event IN EXCLUSIVE MODE", connection);
            await locking.ExecuteNonQueryAsync(Cancellation);
            await Task.WhenAll(tickets.Skip(1).Select(id => ScanAsync(api, reader, id)));
        }

        var finding = await api.Services.WaitForHistoryAsync(client, "requests were slow");
        Assert.Contains("The database was the cause", (string?)finding["message"]!["en"], StringComparison.Ordinal);
        Assert.Contains("/pointage", (string?)finding["detail"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_WithAMailServerOnlyInTheApiProcess_NamesTheSiloOnBothPages()
    {
        var database = await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();
        await using var silo = await SiloProcess.StartAsync(database, Cancellation);
        await using var api = new ApiFactory
        {
            Settings =
            {
                ["ConnectionStrings:Actors"] = database,
                ["Mail:Host"] = "127.0.0.1",
                ["Mail:Port"] = $"{LoopbackPorts.Allocate()}",
                ["Mail:From"] = "a@example.org",
            },
        };
        using var client = api.CreateClientWithToken();
        var name = $"{Environment.MachineName}-{silo.ProcessId}";
        await client.WaitForStatusProblemAsync($"The silo {name} lacks");
        await client.GetUntilAsync("/api/status", status => (bool)status["grainsAnswer"]!);
        var admin = new Caller("1", "ada", [Scopes.Admin]);
        var settings = api.Services.GetRequiredService<SettingsService>();

        var note = Assert.Single(await settings.CompareAsync(admin, MailOptions.Section, Cancellation));
        var test = Assert.Single(await settings.TestMailAsync(admin, "ada@example.org"));

        Assert.Equal($"The silo {name} lacks Mail:From, Mail:Host, Mail:Port.", note.Message.En);
        Assert.Contains($"Mail settings of {name}", test.Remedy!.En, StringComparison.Ordinal);
    }

    private static async Task<string> SaveAsync(HttpClient client, string action, object body)
    {
        using var response = await client.PostAsJsonAsync($"/qrcode/fair/{action}/", body, Cancellation);
        return (string)(await response.ReadJsonAsync())["data"]!["uuid"]!;
    }

    private static async Task ScanAsync(ApiFactory api, string reader, string certificate)
    {
        using var client = api.CreateClient();
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var scan = new
        {
            certificate,
            @event = Guid.NewGuid(),
            timestamp = now,
        };
        using var response = await client.PostAsJsonAsync(
            $"/pointage/?uuid={reader}",
            new { events = new[] { scan }, now },
            Cancellation
        );
    }
}
