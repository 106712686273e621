using Actors.Silo.Telemetry;

namespace Actors.Platform.Tests.Publik;

/// <summary>Tests that signed URLs authenticate Publik, and each way in which an attacker could abuse one.</summary>
public sealed class SignedUrlTests(SignedUrlApi api) : IClassFixture<SignedUrlApi>, IDisposable
{
    private const string Path = "/api/notification/add/";
    private const string Body = """{"summary":"Ready","name_ids":["ada"]}""";
    private const string WrongSignature = "matches no active API key";
    private const string Malformed = "A signed URL needs";

    private readonly HttpClient _admin = api.CreateClientWithToken();
    private readonly HttpClient _anonymous = api.CreateClient();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _admin.Dispose();
        _anonymous.Dispose();
    }

    [Theory]
    [InlineData("sha1", "")]
    [InlineData("sha256", "")]
    [InlineData("sha512", "")]
    [InlineData("sha256", "?name=Zo%C3%A9+L&empty=")]
    public async Task Post_SignedUrl_IsAccepted(string algorithm, string query)
    {
        var site = await CreateSiteAsync();

        await AssertAcceptedAsync(site.Sign(Path + query, api.Now, algorithm));
    }

    [Theory]
    [InlineData("forms.example.org", true)]
    [InlineData(null, false)]
    public async Task CreateToken_SecretStoredInClear_Warns(string? orig, bool warns) =>
        Assert.Equal(warns, await WarnsOnTokenCreationAsync(_admin, orig));

    [Fact]
    public async Task CreateToken_SecretStoredEncrypted_DoesNotWarn()
    {
        await using var encrypted = new ApiFactory { Settings = { ["Secrets:Key"] = "correct horse battery staple" } };
        using var admin = encrypted.CreateClientWithToken();

        Assert.False(await WarnsOnTokenCreationAsync(admin, "forms.example.org"));
    }

    [Fact]
    public async Task Post_KeyAsBasicPassword_IsAccepted()
    {
        var site = await CreateSiteAsync();
        using var client = api.CreateClient();
        var credentials = Convert.ToBase64String(Encoding.UTF8.GetBytes($"publik:{site.Key}"));
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Basic", credentials);

        using var response = await PublikSite.PostAsync(client, Path, Body);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task Post_WhileTheKeyIsReplaced_AcceptsBothKeysUntilOneIsRevoked()
    {
        var old = await CreateSiteAsync();
        var next = await PublikSite.CreateAsync(_admin, "push.send", old.Orig.ToUpperInvariant());
        await AssertAcceptedAsync(old.Sign(Path, api.Now));

        using var revoked = await _admin.DeleteAsync($"/api/tokens/{old.KeyId}".ToUri(), Cancellation);

        await AssertRefusedAsync(old.Sign(Path, api.Now), WrongSignature);
        await AssertAcceptedAsync(next.Sign(Path, api.Now));
    }

    [Fact]
    public async Task Post_ExpiredKey_IsRefused()
    {
        var site = await PublikSite.CreateAsync(_admin, "push.send", expiresAt: api.Now.AddMinutes(10));

        api.AdvanceClock(TimeSpan.FromMinutes(10));

        await AssertRefusedAsync(site.Sign(Path, api.Now), WrongSignature);
    }

    [Fact]
    public async Task Post_ReplayedOnAnyPathOrWithANewTimestamp_IsRefused()
    {
        var site = await CreateSiteAsync();
        var nonce = PublikSite.NewNonce();
        var url = site.Sign(Path, api.Now, nonce: nonce);
        await AssertAcceptedAsync(url);

        await AssertRefusedAsync(url, "already used");
        await AssertRefusedAsync("/qrcode/fair/save-certificate/" + url[Path.Length..], "already used");
        await AssertRefusedAsync(site.Sign(Path, api.Now.AddSeconds(5), nonce: nonce), "already used");
    }

    [Fact]
    public async Task Post_ReplayedConcurrently_IsAcceptedOnce()
    {
        var url = (await CreateSiteAsync()).Sign(Path, api.Now);

        var responses = await Task.WhenAll(
            Enumerable.Range(0, 10).Select(_ => PublikSite.PostAsync(_anonymous, url, Body))
        );

        Assert.Single(responses, response => response.IsSuccessStatusCode);
    }

    [Theory]
    [InlineData(-31)]
    [InlineData(120)]
    public async Task Post_TimestampOutsideTheWindow_IsRefused(int seconds)
    {
        var site = await CreateSiteAsync();

        await AssertRefusedAsync(site.Sign(Path, api.Now.AddSeconds(seconds)), "Check the clocks");
    }

    [Theory]
    [InlineData("close=false", "close=true", WrongSignature)]
    [InlineData("close=false&", "", WrongSignature)]
    [InlineData("?", "?added=1&", WrongSignature)]
    [InlineData("nonce=", "nonce=0", WrongSignature)]
    [InlineData("timestamp=2", "timestamp=3", WrongSignature)]
    [InlineData("algo=sha256", "algo=sha1", WrongSignature)]
    [InlineData("signature=", "signature=A", WrongSignature)]
    [InlineData("algo=sha256", "algo=none", Malformed)]
    [InlineData("algo=sha256", "algo=md5", Malformed)]
    [InlineData("orig=", "orig=%00", Malformed)]
    [InlineData("&signature=", "&signature=A&signature=", Malformed)]
    public async Task Post_ChangedQuery_IsRefusedWithoutUsingTheNonce(string original, string changed, string reason)
    {
        var url = (await CreateSiteAsync()).Sign(Path + "?close=false", api.Now);

        await AssertRefusedAsync(url.Replace(original, changed, StringComparison.Ordinal), reason);

        await AssertAcceptedAsync(url);
    }

    [Theory]
    [InlineData("&close=true", Malformed)]
    [InlineData("&", Malformed)]
    [InlineData(";close=true", WrongSignature)]
    public async Task Post_TextAfterTheSignature_IsRefused(string suffix, string reason)
    {
        var site = await CreateSiteAsync();

        await AssertRefusedAsync(site.Sign(Path, api.Now) + suffix, reason);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public async Task Post_TruncatedSignature_IsRefused(int length)
    {
        var parts = (await CreateSiteAsync()).Sign(Path, api.Now).Split("&signature=");
        var start = Uri.EscapeDataString(Uri.UnescapeDataString(parts[1])[..length]);

        await AssertRefusedAsync($"{parts[0]}&signature={start}", WrongSignature);
    }

    [Theory]
    [InlineData("orig=")]
    [InlineData("algo=")]
    [InlineData("timestamp=")]
    [InlineData("nonce=")]
    public async Task Post_SignedWithAMissingOrSecondParameter_IsRefused(string parameter)
    {
        var site = await CreateSiteAsync();
        var withoutSignature = site.Sign(Path, api.Now).Split("&signature=")[0];

        var missing = withoutSignature.Replace(parameter, "other=", StringComparison.Ordinal);
        await AssertRefusedAsync(site.AppendSignature(missing), Malformed);
        await AssertRefusedAsync(site.Sign($"{Path}?{parameter}1", api.Now), Malformed);
    }

    [Fact]
    public async Task Post_SignedWithAnotherKeyOrForAnotherSite_IsRefused()
    {
        var site = await CreateSiteAsync();
        var other = await CreateSiteAsync();
        PublikSite[] forgers =
        [
            site with
            {
                Key = other.Key,
            },
            site with
            {
                Key = ApiFactory.AdminToken,
            },
            site with
            {
                Key = "",
            },
            site with
            {
                Orig = "unknown.example.org",
            },
        ];

        foreach (var forger in forgers)
        {
            await AssertRefusedAsync(forger.Sign(Path, api.Now), WrongSignature);
        }
    }

    [Fact]
    public async Task Post_KeyWithoutTheScope_IsForbidden()
    {
        var site = await PublikSite.CreateAsync(_admin, "tally.write");

        using var response = await PublikSite.PostAsync(_anonymous, site.Sign(Path, api.Now), Body);

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
    }

    [Fact, Slow]
    public async Task EveryRoute_WithAnInterceptedUrl_IsRefusedUnlessPublikNeedsIt()
    {
        string[] needed = [.. ModuleFacts.All.SelectMany(module => module.SignedRoutes)];
        var site = await PublikSite.CreateAsync(_admin, "admin");
        var accepted = new List<string>();

        foreach (var route in Routes.GetAll(api).Append(new("POST", "/hubs/terminals/negotiate")))
        {
            var path = route.FillParameters(_ => "1");
            var needsCredential = await IsUnauthorizedAsync(route.Method, path);
            if (needsCredential && !await IsUnauthorizedAsync(route.Method, site.Sign(path, api.Now)))
            {
                accepted.Add(route.ToString());
            }
        }

        Assert.Equal(needed.Order(StringComparer.Ordinal), accepted.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Get_ConsoleWithASignedUrl_IsRefused()
    {
        var site = await PublikSite.CreateAsync(_admin, "admin");

        using var response = await _anonymous.GetAsync(site.Sign("/console/tokens", api.Now).ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
    }

    [Fact]
    public async Task Post_SignedUrl_LeavesNoSecretInTheAuditLogOrTheListOfKeys()
    {
        var site = await CreateSiteAsync();
        var url = site.Sign(Path, api.Now);
        await AssertAcceptedAsync(url);
        await AssertRefusedAsync(url, "already used");

        var audit = await _admin.GetStringAsync("/api/audit?limit=1000".ToUri(), Cancellation);
        var keys = await _admin.GetStringAsync("/api/tokens".ToUri(), Cancellation);

        Assert.Contains(site.Orig, keys, StringComparison.Ordinal);
        Assert.DoesNotContain(site.Key, audit + keys, StringComparison.Ordinal);
        Assert.DoesNotContain("signature=", audit + keys, StringComparison.Ordinal);
    }

    [Fact]
    public void MaskSecrets_SignedUrl_RemovesTheSignature() =>
        Assert.Equal(
            "'/bbb/a/meeting/?algo=sha256&signature=…' is invalid",
            api.Services.GetRequiredService<SecretMasker>()
                .MaskSecrets("'/bbb/a/meeting/?algo=sha256&signature=%2Bab/cd%3D' is invalid")
        );

    [Theory]
    [InlineData("")]
    [InlineData("https://forms.example.org")]
    [InlineData("forms.example.org/")]
    [InlineData("forms.example.org:443")]
    [InlineData("forms example.org")]
    public async Task CreateToken_OrigThatIsNotAHostName_IsRefused(string orig)
    {
        var body = $$"""{"name":"Publik","scopes":["push.send"],"orig":"{{orig}}"}""";

        using var response = await PublikSite.PostAsync(_admin, "/api/tokens", body);

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }

    private static async Task<bool> WarnsOnTokenCreationAsync(HttpClient admin, string? orig)
    {
        var request = new
        {
            name = "Publik",
            scopes = new[] { "push.send" },
            orig,
        };
        using var response = await admin.PostAsJsonAsync("/api/tokens", request, Cancellation);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return (await response.ReadJsonAsync())["warning"] is not null;
    }

    private Task<PublikSite> CreateSiteAsync() => PublikSite.CreateAsync(_admin, "push.send");

    private async Task<bool> IsUnauthorizedAsync(string method, string url)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), url);
        request.Content = method is "GET" ? null : new StringContent("{}", Encoding.UTF8, "application/json");
        using var response = await _anonymous.SendAsync(request, Cancellation);
        return response.StatusCode is HttpStatusCode.Unauthorized;
    }

    private async Task AssertAcceptedAsync(string url)
    {
        using var response = await PublikSite.PostAsync(_anonymous, url, Body);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    private async Task AssertRefusedAsync(string url, string reason)
    {
        using var response = await PublikSite.PostAsync(_anonymous, url, Body);
        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
        Assert.Contains(reason, (string?)(await response.ReadJsonAsync())["err_desc"], StringComparison.Ordinal);
    }
}
