namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the status check for BigBlueButton servers, which reports each problem and how to fix it.</summary>
public sealed class BbbServerCheckTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Check_ForEachFault_ReportsTheProblemAndRemedy()
    {
        await using var good = await BbbDouble.StartAsync();
        await using var old = await BbbDouble.StartAsync();
        await using var slow = await BbbDouble.StartAsync();
        await using var late = await BbbDouble.StartAsync();
        await using var page = await BbbDouble.StartAsync();
        old.RequiredChecksumLength = 40;
        late.ClockSkew = TimeSpan.FromMinutes(10);
        page.Fault = BbbFault.HtmlErrorPage;
        var gone = await BbbDouble.StartAsync();
        await gone.DisposeAsync();
        var timeouts = new ManualBbbTimeouts();
        await using var api = await ApiServer.StartAsync(
            timeouts.RegisterServices,
            [
                .. BuildServerSettings("a-good", good, good.Secret),
                "--Bbb:Servers:a-good:Weight=0",
                .. BuildServerSettings("b-wrong", good, "another"),
                .. BuildServerSettings("c-rolling", good, "the-next"),
                $"--Bbb:Servers:c-rolling:PreviousSecret={good.Secret}",
                .. BuildServerSettings("d-old", old, old.Secret),
                .. BuildServerSettings("e-slow", slow, slow.Secret),
                .. BuildServerSettings("f-late", late, late.Secret),
                .. BuildServerSettings("g-page", page, page.Secret),
                .. BuildServerSettings("h-gone", gone, gone.Secret),
            ]
        );
        using var admin = api.CreateClient();

        var servers = await TestServersAsync(admin);

        Assert.Equal(
            [
                ("a-good", true),
                ("b-wrong", false),
                ("c-rolling", true),
                ("d-old", false),
                ("e-slow", true),
                ("f-late", false),
                ("g-page", false),
                ("h-gone", false),
            ],
            servers.Values.Select(server => ((string)server["name"]!, (bool)server["good"]!))
        );
        Assert.Equal(
            ("3.0.4", true, "current"),
            (
                (string)servers["a-good"]["version"]!,
                (bool)servers["a-good"]["drained"]!,
                (string)servers["a-good"]["secret"]!
            )
        );
        Assert.Equal("previous", (string)servers["c-rolling"]["secret"]!);
        AssertDiagnosis("b-wrong", "secret is wrong", "bbb-conf --secret");
        AssertDiagnosis("d-old", "does not support sha256", "Algorithm to sha1");
        AssertDiagnosis("f-late", "clock differs", "NTP");
        AssertDiagnosis("g-page", "not a valid BigBlueButton response", "before /api");
        AssertDiagnosis("h-gone", "The server cannot be reached.", "Bbb:Servers:h-gone:Url");
        Assert.DoesNotContain(good.Secret, JsonSerializer.Serialize(servers), StringComparison.Ordinal);

        slow.Fault = BbbFault.NoResponse;
        var checking = TestServerAsync(admin, "e-slow");
        await timeouts.TimeOutCallsUntilAsync(() => checking.IsCompleted);
        servers["e-slow"] = await checking;
        Assert.False((bool)servers["e-slow"]["good"]!);
        AssertDiagnosis("e-slow", "timed out", "Bbb:Servers:e-slow:Url");

        slow.Fault = BbbFault.RedirectToHttps;
        page.Fault = BbbFault.RedirectToMaintenancePage;
        servers["e-slow"] = await TestServerAsync(admin, "e-slow");
        servers["g-page"] = await TestServerAsync(admin, "g-page");
        AssertDiagnosis(
            "e-slow",
            $"redirects to https://{slow.Address.Authority}/bigbluebutton/",
            "Set Bbb:Servers:e-slow:Url"
        );
        AssertDiagnosis("g-page", $"redirects to http://{page.Address.Authority}/maintenance", "bbb-conf --status");

        void AssertDiagnosis(string server, string problem, string remedy)
        {
            Assert.Contains(problem, (string)servers[server]["problem"]!, StringComparison.Ordinal);
            Assert.Contains(remedy, (string)servers[server]["remedy"]!, StringComparison.Ordinal);
        }
    }

    private static async Task<Dictionary<string, JsonNode>> TestServersAsync(HttpClient admin)
    {
        var list = await admin.GetFromJsonAsync<JsonNode>("/api/meetings/servers", Cancellation);
        var tests = list!["items"]!.AsArray().Select(server => TestServerAsync(admin, (string)server!["name"]!));
        return (await Task.WhenAll(tests)).ToDictionary(result => (string)result["name"]!, StringComparer.Ordinal);
    }

    private static async Task<JsonNode> TestServerAsync(HttpClient admin, string name)
    {
        using var response = await admin.PostAsync(
            $"/api/meetings/servers/{name}/test".ToUri(),
            content: null,
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    private static IEnumerable<string> BuildServerSettings(string name, BbbDouble server, string secret) =>
        [$"--Bbb:Servers:{name}:Url={server.Address}", $"--Bbb:Servers:{name}:Secret={secret}"];
}
