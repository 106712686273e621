namespace Actors.Notifications.Tests.Api;

/// <summary>Tests the message history that staff see, which covers all senders.</summary>
[Collection(PushCollection.Name)]
public sealed class PushHistoryTests(PushApi api)
{
    [Fact]
    public async Task History_ShowsAMessagesOutcome_ButHidesItsIdAndUrl()
    {
        await api.SendNotificationAsync(
            new
            {
                id = "hidden-id",
                user = "town/zoe",
                origin = "meetings",
                summary = "Médiation",
                url = "/meeting#link=hidden-key",
            }
        );

        var received = await api.WaitUntilAsync(api.PortalClient, "/api/push/users/town%2Fzoe/messages", page =>
            (int)page["total"]! == 1
        );

        Assert.Equal("noDevice", (string?)received["items"]![0]!["devices"]![0]!["fate"]);
        var reference = (string)received["items"]![0]!["message"]!["reference"]!;
        foreach (
            var path in (string[])
                ["messages?search=mediation+ZOE", $"messages/{reference}", $"messages/{reference}/recipients"]
        )
        {
            var text = (await api.GetJsonAsync(api.PortalClient, $"/api/push/{path}")).ToJsonString();
            Assert.Contains(reference, text, StringComparison.Ordinal);
            Assert.DoesNotContain("hidden", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Report_AfterAMessageToUsersWithoutDevices_CountsEachOfThem()
    {
        var before = CountNotifications(await api.GetJsonAsync(api.PortalClient, "/api/reports"));
        string[] users = ["counted-1", "counted-2"];

        await api.SendNotificationAsync(
            new
            {
                users,
                origin = "library",
                summary = "Closed on Monday",
            }
        );

        var report = await api.WaitUntilAsync(api.PortalClient, "/api/reports", next =>
            CountNotifications(next) >= before + 2
        );
        Assert.Null(FindModule(report)["completeFrom"]);

        static JsonNode FindModule(JsonNode report) =>
            report["modules"]!.AsArray().Single(module => (string?)module!["name"] == "notifications")!;

        static double CountNotifications(JsonNode report) => (double)FindModule(report)["figures"]![0]!["value"]!;
    }

    [Theory]
    [InlineData(404, "messages/none")]
    [InlineData(400, "messages?limit=0")]
    [InlineData(400, "messages/none/recipients?undelivered=perhaps")]
    [InlineData(400, "users/a%01b")]
    public async Task InvalidRequest_ReturnsTheExpectedErrorStatus(int status, string path)
    {
        using var response = await api.PortalClient.GetAsync(
            $"/api/push/{path}".ToUri(),
            TestContext.Current.CancellationToken
        );

        Assert.Equal(status, (int)response.StatusCode);
    }
}
