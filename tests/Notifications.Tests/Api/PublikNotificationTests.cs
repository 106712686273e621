namespace Actors.Notifications.Tests.Api;

/// <summary>Tests Publik's workflow action "User Notification".</summary>
[Collection(PushCollection.Name)]
public sealed class PublikNotificationTests(PushApi api)
{
    private const string Path = "/api/notification/add/";

    [Fact]
    public async Task Add_SameIdAtEachStatus_ReplacesTheNotificationAndPushesItAgain()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var site = await PublikSite.CreateAsync(api.PortalClient, "push.send");
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);
        var tags = new HashSet<string?>(StringComparer.Ordinal);

        foreach (var status in (string[])["Received", "Incomplete", "Received"])
        {
            await NotifyAsync(site, status, user);

            var push = await api.WaitForPushedMessageAsync(service);
            Assert.Equal(status, (string?)push.Json["summary"]);
            tags.Add((string?)push.Json["tag"]);
            Assert.Equal([status], await ListSummariesAsync(page));
            Assert.Equal([status], await ListSummariesAsync(page, "?new=true"));
            using var read = await PublikSite.PostAsync(page, $"/push/notifications/{push.Json["id"]}/ack", json: null);
            read.EnsureSuccessStatusCode();
        }

        Assert.Single(tags);
    }

    [Theory]
    [InlineData("ack")]
    [InlineData("forget")]
    public async Task Add_IdenticalRepeatEvenWithANewKey_ChangesNothing(string action)
    {
        var site = await PublikSite.CreateAsync(api.PortalClient, "push.send");
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await NotifyAsync(site, "Received", user);
        var id = (await api.GetJsonAsync(page, "/push/notifications"))["items"]![0]!["id"];
        using var marked = await PublikSite.PostAsync(page, $"/push/notifications/{id}/{action}", json: null);

        await NotifyAsync(await PublikSite.CreateAsync(api.PortalClient, "push.send", site.Orig), "Received", user);

        Assert.Empty(await ListSummariesAsync(page, "?new=true"));
        var history = await api.GetJsonAsync(api.PortalClient, $"/api/push/users/{user}/messages");
        Assert.Single(history["items"]!.AsArray());
    }

    [Fact]
    public async Task Add_SameIdForAnotherUserOrFromAnotherSite_ReplacesNothing()
    {
        var site = await PublikSite.CreateAsync(api.PortalClient, "push.send");
        var otherSite = await PublikSite.CreateAsync(api.PortalClient, "push.send");
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await NotifyAsync(site, "Received", user, PushApi.NewUserId());

        await NotifyAsync(site, "For the agent", PushApi.NewUserId());
        await NotifyAsync(otherSite, "Another town", user);

        Assert.Equal(["Another town", "Received"], await ListSummariesAsync(page));
    }

    [Theory]
    [InlineData("""{"summary":"\n Your request\n is ready ","name_ids/0":"USER","name_ids/1":"","id":""}""")]
    [InlineData("""{"summary":"Your request is ready","name_ids":"USER","url":null,"unknown":{"a":1}}""")]
    [InlineData("""{"summary":"Your request is ready","name_ids":"other-USER, USER,","id":23}""")]
    [InlineData(
        """{"id":"23","fields":{},"extra":{"summary":"Your request is ready","name_ids":["USER"],"id":"parking"}}"""
    )]
    public async Task Add_TemplateBody_IsListed(string body)
    {
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);

        using var response = await PublikSite.PostAsync(
            api.PortalClient,
            Path,
            body.Replace("USER", user, StringComparison.Ordinal)
        );

        Assert.Equal(["Your request is ready"], await ListSummariesAsync(page));
    }

    [Theory]
    [InlineData("a", 200, 200, "")]
    [InlineData("a", 201, 199, "…")]
    [InlineData("😀", 150, 99, "…")]
    [InlineData("e\u0301", 150, 99, "…")]
    [InlineData("🇫🇷", 60, 49, "…")]
    public async Task Add_LongTitle_IsShortenedBetweenCharacters(string character, int sent, int kept, string end)
    {
        var site = await PublikSite.CreateAsync(api.PortalClient, "push.send");
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);

        await NotifyAsync(site, string.Concat(Enumerable.Repeat(character, sent)), user);

        Assert.Equal([string.Concat(Enumerable.Repeat(character, kept)) + end], await ListSummariesAsync(page));
    }

    [Theory]
    [InlineData("""{"summary":"Ready\u0007","body":"a\u000bb","origin":"Town\nhall","name_ids":"USER"}""")]
    [InlineData("""{"summary":"Ready","body":"LONG","origin":"LONG","id":"LONG","name_ids":"USER"}""")]
    [InlineData("""{"summary":"Ready","url":"https://example.org/LONG","name_ids":"USER"}""")]
    [InlineData("""{"summary":"Ready","url":"javascript:alert(1)","name_ids":"USER"}""")]
    [InlineData("""{"summary":"Ready","name_ids":["LONG","USER"]}""")]
    [InlineData("""{"summary":"\n","body":"Ready","name_ids":"USER"}""")]
    public async Task Add_WithAnUnusablePart_DeliversTheRest(string body)
    {
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var json = body.Replace("USER", user, StringComparison.Ordinal)
            .Replace("LONG", new string('a', 20_000), StringComparison.Ordinal);

        using var response = await PublikSite.PostAsync(api.PortalClient, Path, json);

        var listed = Assert.Single((await api.GetJsonAsync(page, "/push/notifications"))["items"]!.AsArray())!;
        Assert.Equal(("Ready", null), ((string?)listed["summary"], (string?)listed["url"]));
    }

    [Theory]
    [InlineData(null, "summary is missing")]
    [InlineData("""{"summary":"","name_ids":["ada"]}""", "summary is missing")]
    [InlineData("""{"summary":"Ready"}""", "name_ids must list")]
    [InlineData("""{"summary":"Ready","name_ids":[]}""", "name_ids must list")]
    [InlineData("""{"summary":"Ready","name_ids":" , "}""", "name_ids must list")]
    public async Task Add_InvalidBody_IsRefusedWithTheReason(string? body, string reason)
    {
        using var response = await PublikSite.PostAsync(api.PortalClient, Path, body);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(reason, (string?)(await response.ReadJsonAsync())["err_desc"], StringComparison.Ordinal);
    }

    private async Task NotifyAsync(PublikSite site, string summary, params string[] users)
    {
        using var client = new HttpClient(new ContractHandler()) { BaseAddress = api.BaseAddress };
        var body = $$"""
            {"summary":"{{summary}}","body":null,"url":"https://forms.example.org/parking/23/","origin":"",
            "id":"formdata:1-23","name_ids":{{JsonSerializer.Serialize(users)}} }
            """;
        using var response = await PublikSite.PostAsync(client, site.Sign(Path), body);
        Assert.Equal("""{"err":0,"data":{"id":"formdata:1-23"}}""", (await response.ReadJsonAsync()).ToJsonString());
    }

    private async Task<List<string>> ListSummariesAsync(HttpClient page, string query = "")
    {
        var list = await api.GetJsonAsync(page, "/push/notifications" + query);
        return [.. list["items"]!.AsArray().Select(item => (string)item!["summary"]!).Order(StringComparer.Ordinal)];
    }
}
