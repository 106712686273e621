using Actors.Api.Webhooks;

namespace Actors.Platform.Tests.Webhooks;

/// <summary>
/// Tests the webhook routes. The fixture allows Web Push to use private IP addresses. The tests check that webhooks
/// still cannot use them.
/// </summary>
public sealed class WebhookRouteTests(PushApi api) : IClassFixture<PushApi>
{
    private static readonly WebhookBody s_validWebhook = new(
        "CRM",
        "https://crm.invalid/receivers-key",
        ["alert.opened"],
        "it@example.org"
    );

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("http://example.org/")]
    [InlineData("https://localhost./")]
    [InlineData("https://169.254.169.254/")]
    [InlineData("https://2130706433/")]
    [InlineData("https://[::ffff:10.0.0.1]/")]
    [InlineData("https://user:password@example.org/")]
    [InlineData("/etc/passwd")]
    [InlineData("example.org")]
    public Task Create_WithAPrivateOrNonHttpsUrl_IsRefused(string url) =>
        AssertCreateRejectedAsync(s_validWebhook with { Url = url }, HttpStatusCode.BadRequest, "address_refused");

    [Fact]
    public async Task Create_WithInvalidValues_IsRefused()
    {
        WebhookBody[] bodies =
        [
            s_validWebhook with
            {
                Name = " ",
            },
            s_validWebhook with
            {
                Name = "a\0",
            },
            s_validWebhook with
            {
                Email = "nobody",
            },
            s_validWebhook with
            {
                Events = [],
            },
            s_validWebhook with
            {
                Events = ["%"],
            },
            s_validWebhook with
            {
                Events = [null!],
            },
        ];
        await Assert.AllAsync(bodies, body => AssertCreateRejectedAsync(body, HttpStatusCode.BadRequest, "invalid"));
    }

    [Fact]
    public async Task Webhook_IsManagedOverHttp_AndTheAuditLogHasNoSecret()
    {
        var created = await SendAsync(HttpMethod.Post, "/api/webhooks", s_validWebhook);
        var path = $"/api/webhooks/{created["id"]}";
        await AssertCreateRejectedAsync(s_validWebhook, HttpStatusCode.Conflict, "webhook_exists");
        Assert.False((bool)(await SendAsync(HttpMethod.Post, $"{path}/disable"))["enabled"]!);
        var delivery = $"{path}/deliveries/{(await SendAsync(HttpMethod.Post, $"{path}/test"))["next"]!["id"]}";
        Assert.Equal(1, (int)(await SendAsync(HttpMethod.Post, $"{delivery}/resend"))["waiting"]!);
        Assert.Equal(0, (int)(await SendAsync(HttpMethod.Post, $"{delivery}/skip"))["waiting"]!);
        Assert.Equal("webhook_unknown", (string?)(await SendAsync(HttpMethod.Post, $"{delivery}x/skip"))["code"]);
        Assert.Equal(
            "skipped",
            (string?)(await SendAsync(HttpMethod.Get, $"{path}/deliveries"))["items"]![0]!["state"]
        );
        Assert.Equal(400, (int)(await SendAsync(HttpMethod.Get, $"{path}/deliveries?sort=secret"))["status"]!);
        Assert.True((bool)(await SendAsync(HttpMethod.Post, $"{path}/enable"))["enabled"]!);
        Assert.NotEqual(
            $"{created["secret"]}",
            (await SendAsync(HttpMethod.Post, $"{path}/secret"))["secret"]!.ToString()
        );
        Assert.Equal(
            "address_refused",
            (string?)(await SendAsync(HttpMethod.Put, path, s_validWebhook with { Url = "https://10.0.0.1/" }))["code"]
        );
        await SendAsync(HttpMethod.Put, path, s_validWebhook with { Name = "Shop" });

        var list = await SendAsync(HttpMethod.Get, "/api/webhooks");
        var log = await api.PortalClient.GetUntilAsync("/api/audit?descending=true&search=webhooks", page =>
            page.ToJsonString().Contains("crm.invalid", StringComparison.Ordinal)
        );
        Assert.Equal("Shop", (string?)list["items"]![0]!["name"]);
        Assert.DoesNotMatch("whsec_", $"{list}");
        Assert.DoesNotMatch("whsec_|receivers-key", $"{log}");
        await SendAsync(HttpMethod.Delete, path);
        Assert.Equal("webhook_unknown", (string?)(await SendAsync(HttpMethod.Get, path))["code"]);
    }

    private async Task AssertCreateRejectedAsync(WebhookBody body, HttpStatusCode status, string code)
    {
        var problem = await SendAsync(HttpMethod.Post, "/api/webhooks", body);
        Assert.Equal($"{(int)status} {code}", $"{problem["status"]} {problem["code"]}");
    }

    private async Task<JsonNode> SendAsync(HttpMethod method, string path, WebhookBody? body = null)
    {
        using var request = new HttpRequestMessage(method, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        using var response = await api.PortalClient.SendAsync(request, Cancellation);
        return response.StatusCode is HttpStatusCode.NoContent ? new JsonObject() : await response.ReadJsonAsync();
    }
}
