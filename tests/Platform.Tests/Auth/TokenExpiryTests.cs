namespace Actors.Platform.Tests.Auth;

[Collection(ExpiryCollection.Name)]
public sealed class TokenExpiryTests(AdjustableClockApi api)
{
    /// <summary>
    /// The lifetime of the API tokens in these tests. It is short, so that an API token expires before any console
    /// session or user token that was created with it.
    /// </summary>
    private static readonly TimeSpan s_tokenLifetime = TimeSpan.FromMinutes(10);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Token_AfterItsExpiry_LosesAccessToRoutesSessionsAndConnections()
    {
        using var admin = api.CreateClientWithToken();
        var token = await CreateTokenAsync(admin, "admin", api.Now + s_tokenLifetime);
        var terminal = await CreateTokenAsync(admin, "print.qr_task.get", api.Now + s_tokenLifetime);
        using var client = api.CreateClientWithToken((string)token["token"]!);
        var cookie = await SessionTests.SignInAsync(api, client);
        await using var hub = await HubClient.ConnectAsync(
            new Uri($"http://localhost/hubs/terminals?access_token={terminal["token"]}"),
            Cancellation,
            api.Server.CreateWebSocketClient().ConnectAsync
        );
        await hub.Events.ReadAsync(Cancellation);
        Assert.NotNull(await FindTokenAsync(client, token["id"]));
        Assert.True(await SessionTests.CanConnectToConsoleHubAsync(api, cookie));

        api.AdvanceClock(s_tokenLifetime);

        using var refused = await client.GetAsync("/api/tokens".ToUri(), Cancellation);
        await refused.ShouldBeProblemAsync(HttpStatusCode.Unauthorized, "unauthenticated");
        Assert.False(await SessionTests.CanConnectToConsoleHubAsync(api, cookie));
        Assert.Null(await FindTokenAsync(admin, token["id"]));
        await hub
            .Events.ReadAllAsync(Cancellation)
            .CountAsync(Cancellation)
            .AsTask()
            .WaitAsync(TimeSpan.FromMinutes(1), Cancellation);
    }

    [Fact]
    public async Task Token_CreatedWithAnExpiringToken_ExpiresWithItAndNamesItAsCreator()
    {
        using var admin = api.CreateClientWithToken();
        var parent = await CreateTokenAsync(admin, "admin", api.Now + s_tokenLifetime);
        using var client = api.CreateClientWithToken((string)parent["token"]!);
        var unlimited = await CreateTokenAsync(client, "admin", expiresAt: null);
        var longer = await CreateTokenAsync(client, "admin", api.Now.AddYears(1));
        var terminal = await PostAsync(client, "/api/print/terminals", new { name = "Hall" });
        var pairing = await PostAsync(client, "/api/print/pairings", new { });
        var confirmation = new { code = pairing["code"], name = "Kiosk" };
        using var confirmed = await client.PostAsJsonAsync("/api/print/terminals/pair", confirmation, Cancellation);
        confirmed.EnsureSuccessStatusCode();
        var kiosk = await admin.GetFromJsonAsync<JsonNode>($"/api/print/pairings/{pairing["id"]}", Cancellation);
        var user = await PostAsync(client, "/api/users/ada/tokens", new { });

        var expiry = (DateTimeOffset)parent["expiresAt"]!;
        Assert.Equal(expiry, (DateTimeOffset)user["expires"]!);
        foreach (var id in (JsonNode?[])[unlimited["id"], longer["id"], terminal["id"], kiosk!["terminal"]])
        {
            var child = (await FindTokenAsync(admin, id))!;
            Assert.Equal(expiry, (DateTimeOffset?)child["expiresAt"]);
            Assert.StartsWith($"test ({parent["id"]})", (string?)child["createdBy"], StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Create_WithoutExpiry_RecordsTheCreatorAndNeverExpires()
    {
        using var admin = api.CreateClientWithToken();
        var created = await PostAsync(admin, "/api/tokens", new { name = "test", scopes = (string[])["admin"] });

        var listed = (await FindTokenAsync(admin, created["id"]))!;

        Assert.StartsWith("admin (", (string?)listed["createdBy"], StringComparison.Ordinal);
        Assert.Null(listed["expiresAt"]);
    }

    [Fact]
    public async Task Create_WithAPastExpiry_IsInvalid()
    {
        using var admin = api.CreateClientWithToken();
        var body = new
        {
            name = "test",
            scopes = (string[])["admin"],
            expiresAt = "2020-01-01",
        };

        using var response = await admin.PostAsJsonAsync("/api/tokens", body, Cancellation);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Contains("future", (string?)problem["errors"]?["expiresAt"]?[0], StringComparison.Ordinal);
    }

    private static Task<JsonNode> CreateTokenAsync(HttpClient client, string scope, DateTimeOffset? expiresAt) =>
        PostAsync(
            client,
            "/api/tokens",
            new
            {
                name = "test",
                scopes = new[] { scope },
                expiresAt,
            }
        );

    private static async Task<JsonNode> PostAsync(HttpClient client, string path, object body)
    {
        using var response = await client.PostAsJsonAsync(path, body, Cancellation);
        var json = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, json.ToJsonString());
        return json;
    }

    private static async Task<JsonNode?> FindTokenAsync(HttpClient client, JsonNode? id)
    {
        var list = await client.GetFromJsonAsync<JsonNode>("/api/tokens", Cancellation);
        return list!["items"]!.AsArray().SingleOrDefault(token => JsonNode.DeepEquals(token!["id"], id));
    }
}
