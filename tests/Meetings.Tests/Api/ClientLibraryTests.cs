namespace Actors.Meetings.Tests.Api;

/// <summary>Compares join URLs with those of a third-party BigBlueButton client (npm bigbluebutton-js).</summary>
[Collection(MeetingCollection.Name)]
public sealed class ClientLibraryTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task JoinUrls_MatchThoseOfAThirdPartyClient_AndBigBlueButtonAcceptsBoth()
    {
        var bbb = api.StandaloneBbb;
        var visitor = api.AnonymousClient;
        using var created = await api.AdminClient.PostAsJsonAsync(
            "/bbb/sha1/meeting/".ToUri(),
            new
            {
                name = "Rendez-vous d'été",
                idempotent_id = MeetingApi.NewIdempotentId(),
                join_user_parameters = new Dictionary<string, string>
                {
                    ["userdata-bbb_custom_style_url"] = "https://example.org/a?b=c&d=é",
                    ["avatarURL"] = "x y",
                },
            },
            Cancellation
        );
        var meeting = (await created.ReadJsonAsync())["data"]!;
        var actorsUrls = new List<string>();
        foreach (
            var link in (string[])
                [
                    (string)meeting["join_agent_url"]!,
                    (string)meeting["join_user_url"]! + "?fullName=Zo%C3%A9%20%26%20%3Cb%3E%20%2B%20100%25",
                ]
        )
        {
            using var redirect = await visitor.GetAsync(link, Cancellation);
            actorsUrls.Add(redirect.Headers.Location!.AbsoluteUri);
        }

        var libraryUrls = await RunThirdPartyClientAsync(
            new
            {
                host = bbb.Address,
                secret = bbb.Secret,
                urls = actorsUrls,
            }
        );

        for (var i = 0; i < actorsUrls.Count; i++)
        {
            Assert.Equal(GetChecksum(actorsUrls[i]), GetChecksum((string)libraryUrls[i]!["same"]!));
            Assert.Equal(new Uri(actorsUrls[i]), new Uri((string)libraryUrls[i]!["same"]!));
            using var page = await visitor.GetAsync((string)libraryUrls[i]!["own"]!, Cancellation);
            Assert.Contains(
                "id=\"person\"",
                await page.Content.ReadAsStringAsync(Cancellation),
                StringComparison.Ordinal
            );
            using var own = await visitor.GetAsync(actorsUrls[i], Cancellation);
            Assert.Contains(
                "id=\"person\"",
                await own.Content.ReadAsStringAsync(Cancellation),
                StringComparison.Ordinal
            );
        }

        Assert.Equal(
            ["Agent", "Agent", "Zoé & <b> + 100%", "Zoé & <b> + 100%"],
            bbb.Conferences[(string)meeting["guid"]!].Participants.Select(person => person.Name)
        );
    }

    private static string GetChecksum(string url) =>
        System.Web.HttpUtility.ParseQueryString(new Uri(url).Query)["checksum"]!;

    private static async Task<JsonArray> RunThirdPartyClientAsync(object input)
    {
        var (code, output) = await Node.RunAsync(
            "tests/node/bbb-client.mjs",
            [JsonSerializer.Serialize(input)],
            Cancellation
        );
        Assert.True(code == 0, output);
        return JsonNode.Parse(output)!.AsArray();
    }
}
