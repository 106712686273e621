namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the routes under <c>/bbb</c> with Publik's signed URLs and template bodies.</summary>
[Collection(MeetingCollection.Name)]
public sealed class PublikMeetingTests(MeetingApi api) : IDisposable
{
    public void Dispose() => api.StandaloneBbb.RemoveEmptyConferences();

    [Fact]
    public async Task Meeting_CreatedLinkedAndEndedByAWorkflow_KeepsAllTheData()
    {
        var site = await PublikSite.CreateAsync(api.AdminClient, "meetings.write");

        var meeting = await PostAsync(
            site,
            "/bbb/sha256/meeting/",
            $$"""
            {"name":"RDV","idempotent_id":"{{MeetingApi.NewIdempotentId()}}","not_before":"","user_full_name":null,
            "join_user_parameters":"","create_parameters/muteOnStart":"True","create_parameters/maxParticipants":"3",
            "create_parameters/bannerText":"","metadata/prepare/0":"Passport","metadata/prepare/1":"Photo"}
            """
        );

        var parameters = api.StandaloneBbb.Conferences[(string)meeting!["guid"]!].Parameters;
        Assert.Equal(("true", "3"), (parameters["muteOnStart"], parameters["maxParticipants"]));
        Assert.False(parameters.ContainsKey("bannerText"));
        Assert.Equal("""{"prepare":["Passport","Photo"]}""", meeting["metadata"]!.ToJsonString());

        var path = $"/bbb/sha256/meeting/{meeting["guid"]}";
        const string Link = """
            {"id":"ada","name":"Ada","email":"","role":"","use":"","locale":"","invite":"False",
            "not_before":"2200-01-01T12:00:00Z","not_after":"2200-01-01"}
            """;
        Assert.NotNull(await PostAsync(site, $"{path}/links/", Link));
        const string Move = """{"start":"2199-12-31 10:00","duration":"45","not_after":""}""";
        Assert.NotNull(await PostAsync(site, $"{path}/reschedule/", Move));
        await PostAsync(site, $"{path}/end/", body: null);
        await PostAsync(site, $"{path}/end/", """{"close":"True"}""");
    }

    [Fact]
    public async Task Meeting_CreatedAndLinkedWithTheWholeForm_UsesOnlyThePostData()
    {
        var site = await PublikSite.CreateAsync(api.AdminClient, "meetings.write");
        const string Form = """
            "id":"23","url":"https://forms.example.org/parking/23/","user":{"name":"Ada"},"fields":{"name":"Ada"}
            """;

        var meeting = await PostAsync(
            site,
            "/bbb/sha256/meeting/",
            $$"""{ {{Form}},"extra":{"name":"RDV","idempotent_id":"{{MeetingApi.NewIdempotentId()}}"} }"""
        );
        var link = await PostAsync(
            site,
            $"/bbb/sha256/meeting/{meeting!["guid"]}/links/",
            $$"""{ {{Form}},"extra":{"id":7,"name":"Grace"} }"""
        );

        Assert.Equal("RDV", (string?)meeting["name"]);
        Assert.Equal("7", (string?)link!["id"]);
    }

    [Fact]
    public async Task Meeting_WithTextsThatDoNotFit_IsCreatedLinkedAndMovedWithShorterOnes()
    {
        var text = "\n Dear\r\n" + new string('a', 300);
        var shortened = $"Dear {new string('a', 244)}…";
        var body = new
        {
            name = text,
            idempotent_id = MeetingApi.NewIdempotentId(),
            user_full_name = text,
            agent_full_name = text,
        };

        var meeting = await api.CreateMeetingAsync(body);
        var repeated = await api.CreateMeetingAsync(body);
        var link = await api.PostAsync($"{meeting["url"]}links", new { id = "m", name = text });
        var moved = await api.PostAsync(
            $"{meeting["url"]}reschedule",
            new
            {
                start = "2199-12-31 10:00",
                place = text,
                name = text,
            }
        );

        Assert.All([repeated["name"], link!["name"], moved!["metadata"]!["place"]], value =>
            Assert.Equal(shortened, (string?)value)
        );
    }

    [Theory]
    [InlineData("""{"name":"RDV","idempotent_id":"1","metadata":"x","metadata/a":"1"}""")]
    [InlineData("""{"name":"RDV","idempotent_id":"1","create_parameters.logoutURL":"https://portal/"}""")]
    public async Task Create_ValueThatWouldBeLost_IsRefused(string body)
    {
        using var response = await PublikSite.PostAsync(api.AdminClient, "/bbb/sha256/meeting/", body);

        await MeetingApi.AssertErrorAsync(response, HttpStatusCode.OK, "Invalid");
    }

    private async Task<JsonNode?> PostAsync(PublikSite site, string path, string? body)
    {
        using var response = await PublikSite.PostAsync(api.AnonymousClient, site.Sign(path), body);
        var json = await response.ReadJsonAsync();
        Assert.True((int?)json["err"] == 0, json.ToJsonString());
        return json["data"];
    }
}
