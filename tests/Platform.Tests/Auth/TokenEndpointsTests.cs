namespace Actors.Platform.Tests.Auth;

public sealed class TokenEndpointsTests(SharedApiFactory api)
{
    private static readonly string[] s_tallyReadScopes = ["tally.read"];
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Create_KnownScope_ReturnsTheSecretOnce()
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PostAsJsonAsync(
            "/api/tokens",
            new { name = "gate", scopes = s_tallyReadScopes },
            Cancellation
        );

        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        Assert.True(response.Headers.CacheControl!.NoStore);
        var created = await response.ReadJsonAsync();
        Assert.StartsWith("act_", (string?)created["token"], StringComparison.Ordinal);
        Assert.Equal($"/api/tokens/{created["id"]}", response.Headers.Location!.ToString());

        var list = await client.GetStringAsync("/api/tokens".ToUri(), Cancellation);
        Assert.Contains((string)created["id"]!, list, StringComparison.Ordinal);
        Assert.DoesNotContain((string)created["token"]!, list, StringComparison.Ordinal);

        var read = await client.GetStringAsync(response.Headers.Location, Cancellation);
        Assert.Contains((string)created["id"]!, read, StringComparison.Ordinal);
        Assert.DoesNotContain((string)created["token"]!, read, StringComparison.Ordinal);

        using var revoked = await client.DeleteAsync(response.Headers.Location, Cancellation);
        using var gone = await client.GetAsync(response.Headers.Location, Cancellation);
        await gone.ShouldBeProblemAsync(HttpStatusCode.NotFound, "not_found");
    }

    [Fact]
    public async Task Get_UsedKey_NamesTheRouteButNotItsValues()
    {
        using var admin = api.CreateClientWithToken();
        using var created = await admin.PostAsJsonAsync(
            "/api/tokens",
            new { name = "gate", scopes = s_tallyReadScopes },
            Cancellation
        );
        using var gate = api.CreateClientWithToken((string)(await created.ReadJsonAsync())["token"]!);
        using var used = await gate.GetAsync("/api/tokens/ada-lovelace".ToUri(), Cancellation);

        using var read = await admin.GetAsync(created.Headers.Location, Cancellation);

        Assert.Equal("GET /api/tokens/{id}", (string?)(await read.ReadJsonAsync())["usedFor"]);
    }

    [Fact]
    public async Task Create_TooManyKeysForAPublikSite_IsAConflict()
    {
        using var client = api.CreateClientWithToken();
        var key = new
        {
            name = "Publik",
            scopes = s_tallyReadScopes,
            orig = "crowded.example.org",
        };
        for (var count = 0; count < TokenStore.MaxSigningKeysPerOrig; count++)
        {
            using var created = await client.PostAsJsonAsync("/api/tokens", key, Cancellation);
            created.EnsureSuccessStatusCode();
        }

        using var response = await client.PostAsJsonAsync("/api/tokens", key, Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.Conflict, "conflict");
    }

    [Fact]
    public async Task Create_UnknownScope_IsInvalid()
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PostAsJsonAsync(
            "/api/tokens",
            new { name = "gate", scopes = new[] { "tally.raed" } },
            Cancellation
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Contains("tally.raed", problem["errors"]!["scopes"]![0]!.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"name":"","scopes":["admin"]}""", "name")]
    [InlineData("""{"name":"a","scopes":[]}""", "scopes")]
    public async Task Create_EmptyField_ReturnsAnErrorForThatField(string body, string member)
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PostAsync(
            "/api/tokens".ToUri(),
            new StringContent(body, null, "application/json"),
            Cancellation
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.NotNull(problem["errors"]![member]);
    }

    [Fact]
    public async Task Request_WithoutAToken_ReturnsAnAuthenticationChallenge()
    {
        using var client = api.CreateClient();
        using var response = await client.GetAsync("/api/tokens".ToUri(), Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.Unauthorized, "unauthenticated");
        Assert.Equal("Bearer realm=\"actors\"", response.Headers.WwwAuthenticate.ToString());
    }

    [Fact]
    public async Task Request_WithAWrongToken_ReturnsInvalidToken()
    {
        using var client = api.CreateClientWithToken("act_wrong");
        using var response = await client.GetAsync("/api/tokens".ToUri(), Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.Unauthorized, "unauthenticated");
        Assert.Contains("invalid_token", response.Headers.WwwAuthenticate.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Request_WithoutTheRequiredScope_NamesTheMissingScope()
    {
        using var admin = api.CreateClientWithToken();
        using var client = api.CreateClientWithToken(await CreateTokenAsync(admin));
        using var response = await client.GetAsync("/api/tokens".ToUri(), Cancellation);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "missing_scope");
        Assert.Equal("admin", (string?)problem["scope"]);
        Assert.Contains("scope=\"admin\"", response.Headers.WwwAuthenticate.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task AccessTokenInTheQuery_OnANonHubRoute_IsUnauthorized()
    {
        using var client = api.CreateClient();
        using var response = await client.GetAsync(
            $"/api/tokens?access_token={ApiFactory.AdminToken}".ToUri(),
            Cancellation
        );

        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
    }

    [Fact]
    public async Task Revoke_Token_TakesEffectImmediately()
    {
        using var admin = api.CreateClientWithToken();
        using var created = await admin.PostAsJsonAsync(
            "/api/tokens",
            new { name = "short-lived", scopes = new[] { "admin" } },
            Cancellation
        );
        var token = await created.ReadJsonAsync();
        using var client = api.CreateClientWithToken((string)token["token"]!);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/api/tokens".ToUri(), Cancellation)).StatusCode);

        using var revoked = await admin.DeleteAsync($"/api/tokens/{token["id"]}".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, revoked.StatusCode);
        Assert.Equal(
            HttpStatusCode.Unauthorized,
            (await client.GetAsync("/api/tokens".ToUri(), Cancellation)).StatusCode
        );
        using var again = await admin.DeleteAsync($"/api/tokens/{token["id"]}".ToUri(), Cancellation);
        await again.ShouldBeProblemAsync(HttpStatusCode.NotFound, "not_found");
    }

    private static async Task<string> CreateTokenAsync(HttpClient admin)
    {
        using var response = await admin.PostAsJsonAsync(
            "/api/tokens",
            new { name = "gate", scopes = s_tallyReadScopes },
            Cancellation
        );
        return (string)(await response.ReadJsonAsync())["token"]!;
    }
}
