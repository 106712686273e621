namespace Actors.Platform.Tests.OpenApi;

public sealed class DocsPageTests(SharedApiFactory api)
{
    private const string SettingsStart = "var configObject = ";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task DocsPage_WithoutAChoice_OpensOnTheApiWithTheRoutesOfAPortal()
    {
        using var client = api.CreateClient();
        var script = await client.GetStringAsync("/docs/index.js".ToUri(), Cancellation);
        var line = script.Split('\n').Single(text => text.Contains(SettingsStart, StringComparison.Ordinal));
        var settings = JsonNode.Parse(line.Trim()[SettingsStart.Length..].TrimEnd(';'))!;

        // Swagger UI opens the first document, unless this setting names another.
        Assert.Null(settings["urls.primaryName"]);
        Assert.Equal("/openapi/v1.json", (string?)settings["urls"]![0]!["url"]);
        var document = (await ApiContract.GetPublishedAsync()).Own;
        string[] needed =
        [
            "POST /api/meetings",
            "POST /api/meetings/{id}/links",
            "GET /api/meetings/{id}",
            "PUT /api/campaigns/{slug}/certificates/{certificateId}",
            "GET /api/campaigns/{slug}/certificates/{certificateId}",
            "GET /api/campaigns/{slug}/certificates/{certificateId}/pass",
            "POST /api/permits",
            "GET /api/permits/{id}",
            "POST /api/users/{id}/tokens",
            "POST /api/notifications",
            "POST /api/webhooks",
        ];
        Assert.Empty(needed.Except(document.Operations.Select(operation => operation.ToString())));
    }
}
