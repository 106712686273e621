namespace Actors.Tallying.Tests.Api;

public sealed class PublishedSchemaNamesTests(SharedApiFactory api)
{
    [Fact]
    public async Task OpenApi_RenamedTypes_KeepTheirPublishedNames()
    {
        using var client = api.CreateClient();

        var document = await client.GetFromJsonAsync<JsonNode>(
            "/openapi/v1.json",
            TestContext.Current.CancellationToken
        );

        var names = document!["components"]!["schemas"]!.AsObject().Select(schema => schema.Key).ToHashSet();
        Assert.Superset(
            new HashSet<string>
            {
                "CodeMail",
                "ListPageOfCodeMail",
                "CodeMailCounts",
                "CodeMailing",
                "SendCodes",
                "ResendCode",
                "ResendCodes",
            },
            names
        );
    }
}
