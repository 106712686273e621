using Actors.Webhooks;

namespace Actors.Platform.Tests.OpenApi;

public sealed class WebhookPayloadTests
{
    [Fact]
    public async Task Document_DescribesThePayloadOfEveryEventType()
    {
        await using var api = new ApiFactory();
        await api.StartAsync();
        using var admin = api.CreateClientWithToken();
        var cancellation = TestContext.Current.CancellationToken;
        var types = api.Services.GetServices<WebhookEventType>().Select(type => type.Name).ToList();

        var document = (await admin.GetFromJsonAsync<JsonNode>("/openapi/v1.json", cancellation))!;

        var described = document["webhooks"]!.AsObject();
        Assert.Equal(types, described.Select(pair => pair.Key));
        Assert.All(types, type => Assert.NotEmpty(GetData(type).AsObject()));
        Assert.All(types, type => Assert.Equal("[]", described[type]!["post"]!["security"]?.ToJsonString()));
        Assert.DoesNotContain("\"$ref\":\"#/properties", described.ToJsonString(), StringComparison.Ordinal);
        Assert.NotNull(GetData("meeting.moved")["items"]!["items"]!["properties"]!["idempotentId"]);
        Assert.Contains("apiKey", GetData("permit.issued")["actor"]!.ToJsonString(), StringComparison.Ordinal);
        Assert.True(IsValid(via: null));
        Assert.True(IsValid(via: "import"));
        Assert.False(IsValid(via: "teleport"));

        JsonNode GetBody(string type) =>
            described[type]!["post"]!["requestBody"]!["content"]!["application/json"]!["schema"]!;

        JsonNode GetData(string type) => GetBody(type)["properties"]!["data"]!["properties"]!;

        bool IsValid(string? via)
        {
            var item = new
            {
                publicId = Guid.NewGuid(),
                slug = "visio",
                idempotentId = "form-1",
            };
            var data = new
            {
                actor = ActorKind.ApiKey,
                via,
                items = new[] { item },
            };
            var body = WebhookEvent.Create("meeting.moved", "1", DateTimeOffset.UnixEpoch, data).Body;
            return new ApiDocument(document).FindMismatch(GetBody("meeting.moved"), JsonElement.Parse(body)) is null;
        }
    }
}
