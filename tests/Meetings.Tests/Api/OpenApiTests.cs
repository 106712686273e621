namespace Actors.Meetings.Tests.Api;

[Collection(MeetingCollection.Name)]
public sealed class OpenApiTests(MeetingApi api)
{
    [Fact]
    public async Task Document_DescribesTheRoutesOfLinks()
    {
        using var client = api.Server.CreateClient(admin: false);
        using var response = await client.GetAsync(
            "/openapi/protocols.json".ToUri(),
            TestContext.Current.CancellationToken
        );

        var paths = (await response.ReadJsonAsync())["paths"]!;
        var link = paths["/bbb/{slug}/meeting/{guid}/links"]!["post"]!;
        Assert.Equal("meetings.write", (string?)link["security"]![0]!["Bearer"]![0]);
        Assert.NotNull(link["requestBody"]!["content"]!["application/json"]!["example"]!["invite"]);
        var use = paths["/bbb/{slug}/meeting/{guid}/join/link/{key}"]!["post"]!;
        Assert.Equal(
            ["200", "302", "400", "403", "404", "410", "429", "500", "502", "503"],
            use["responses"]!.AsObject().Select(entry => entry.Key).Order(StringComparer.Ordinal)
        );
    }
}
