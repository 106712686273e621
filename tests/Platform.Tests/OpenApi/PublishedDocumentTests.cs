namespace Actors.Platform.Tests.OpenApi;

public sealed class PublishedDocumentTests
{
    [Theory]
    [InlineData("POST /api/campaigns/{slug}/readers", true, false)]
    [InlineData("POST /qrcode/{campaign}/save-reader", false, true)]
    [InlineData("POST /pointage", false, true)]
    [InlineData("POST /print/file", false, true)]
    [InlineData("GET /pointage/snapshot", false, false)]
    [InlineData("POST /pointage/peers", false, false)]
    public async Task Route_IsInTheDocumentOfItsAudience(string route, bool isOwn, bool isForeign)
    {
        var contract = await ApiContract.GetPublishedAsync();

        Assert.Equal(isOwn, Find(contract.Own, route) is not null);
        Assert.Equal(isForeign, Find(contract.Foreign, route) is not null);
    }

    [Fact, Slow]
    public async Task Parts_Together_HaveEachOperationOfTheWholeDocumentOnce()
    {
        await using var api = new ApiFactory();
        using var client = api.CreateClient();
        string[] parts = ["events", "printing", "meetings", "notifications", "permits", "platform"];

        var operations = await Task.WhenAll(parts.Select(ListOperationsAsync));

        Assert.All(operations, Assert.NotEmpty);
        Assert.Contains("POST /api/meetings", operations[2]);
        var whole = (await ApiContract.GetPublishedAsync()).Own.Operations.Select(operation => operation.ToString());
        Assert.Equal(
            whole.Order(StringComparer.Ordinal),
            operations.SelectMany(part => part).Order(StringComparer.Ordinal)
        );

        async Task<List<string>> ListOperationsAsync(string part)
        {
            var json = await client.GetFromJsonAsync<JsonNode>(
                $"/openapi/{part}.json",
                TestContext.Current.CancellationToken
            );
            return [.. new ApiDocument(json!).Operations.Select(operation => operation.ToString())];
        }
    }

    [Fact]
    public async Task SchemasAndParameters_HaveTheirXmlSummaries()
    {
        var document = (await ApiContract.GetPublishedAsync()).Own;

        var schema = document.Schemas["CreateTokenRequest"]!;
        Assert.Equal("A request to create a token.", (string?)schema["description"]);
        Assert.Contains(
            "such as `forms.example.org`.",
            (string?)schema["properties"]!["orig"]!["description"],
            StringComparison.Ordinal
        );
        var parameters = Find(document, "POST /api/campaigns/{slug}/import")!["parameters"]!.AsArray();
        var sheet = Assert.Single(parameters, parameter => (string?)parameter!["name"] is "sheet");
        Assert.Equal("The name of the worksheet to import.", (string?)sheet!["description"]);
    }

    [Fact]
    public async Task Operations_NameTheirTokenAndScope()
    {
        var document = (await ApiContract.GetPublishedAsync()).Own;

        Assert.Equal("""[{"Bearer":["admin"]}]""", Find(document, "POST /api/tokens")!["security"]!.ToJsonString());
        Assert.Equal("""[{"UserToken":[]}]""", Find(document, "GET /push/subscriptions")!["security"]!.ToJsonString());
        Assert.Equal("[]", Find(document, "GET /healthz")!["security"]!.ToJsonString());
    }

    [Theory]
    [InlineData("POST /api/campaigns/{slug}/import")]
    [InlineData("POST /api/print/members/import")]
    [InlineData("PUT /api/organisation/logo")]
    public async Task Upload_DeclaresItsFile(string route)
    {
        var document = (await ApiContract.GetPublishedAsync()).Own;

        var content = Find(document, route)!["requestBody"]!["content"]!.AsObject();
        Assert.Contains(content, type => (string?)type.Value!["schema"]!["format"] is "binary");
    }

    private static JsonNode? Find(ApiDocument document, string route) =>
        document.Operations.SingleOrDefault(operation => operation.ToString() == route)?.Json;
}
