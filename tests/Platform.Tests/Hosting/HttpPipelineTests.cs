using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Hosting;

public sealed class HttpPipelineTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/healthz")]
    [InlineData("/no/such/route")]
    [InlineData("/docs/index.html")]
    public async Task Get_AnyPath_ReturnsTheSecurityHeaders(string path)
    {
        using var client = api.CreateClient();
        using var response = await client.GetAsync(path.ToUri(), Cancellation);

        var policy = Assert.Single(response.Headers.GetValues("Content-Security-Policy"));
        Assert.Contains("default-src 'self'", policy, StringComparison.Ordinal);
        Assert.Contains("frame-ancestors 'none'", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("unsafe-inline", policy, StringComparison.Ordinal);
        Assert.Equal("nosniff", Assert.Single(response.Headers.GetValues("X-Content-Type-Options")));
        Assert.Equal("no-referrer", Assert.Single(response.Headers.GetValues("Referrer-Policy")));
        Assert.Contains(
            "camera=(self)",
            Assert.Single(response.Headers.GetValues("Permissions-Policy")),
            StringComparison.Ordinal
        );
        Assert.False(response.Headers.Contains("Server"));
        Assert.False(response.Headers.Contains("Strict-Transport-Security"));
    }

    [Fact]
    public async Task Get_AcceptingEveryEncoding_IsCompressedWithBrotli()
    {
        using var client = api.CreateClient();
        client.DefaultRequestHeaders.Add("Accept-Encoding", "gzip, deflate, br, zstd");

        using var response = await client.GetAsync("/openapi/platform.json".ToUri(), Cancellation);

        Assert.Equal(["br"], response.Content.Headers.ContentEncoding);
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/healthz")]
    [InlineData("/readyz")]
    public async Task Head_OnAGetRoute_ReturnsOk(string path)
    {
        using var client = api.CreateClient();
        using var response = await client.SendAsync(
            new HttpRequestMessage(HttpMethod.Head, path.ToUri()),
            Cancellation
        );

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task Get_OverHttps_SendsHsts()
    {
        using var client = api.CreateClient();
        using var response = await client.GetAsync("https://counter.example.org/healthz".ToUri(), Cancellation);

        Assert.Contains(
            "max-age=31536000",
            Assert.Single(response.Headers.GetValues("Strict-Transport-Security")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task ReadinessCheck_OnARunningServer_ReportsReady()
    {
        using var client = api.CreateClient();
        using var response = await client.GetAsync("/readyz".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var body = await response.ReadJsonAsync();
        Assert.Equal("ready", (string?)body["status"]);
        Assert.Equal(["storage", "grains"], body["checks"]!.AsArray().Select(check => (string)check!["name"]!));
    }

    [Theory]
    [InlineData("https", "https://a.example:8443")]
    [InlineData("javascript", "http://a.example:8443")]
    public void PublicAddress_WithoutAConfiguredUrl_IsBuiltFromTheRequest(string scheme, string expected)
    {
        var request = new DefaultHttpContext
        {
            Request = { Scheme = scheme, Host = new HostString("a.example", 8443) },
        }.Request;

        var organisations = Organisations.OrganisationProvider.Fixed(new());
        Assert.Equal(expected, new Api.Hosting.PublicUrlProvider(organisations).GetBaseUrl(request));
    }

    [Fact]
    public async Task Preflight_WithoutConfiguredOrigins_AllowsNoOrigin()
    {
        using var client = api.CreateClient();
        using var request = new HttpRequestMessage(HttpMethod.Options, "/api/tokens".ToUri());
        request.Headers.Add("Origin", "https://portal.example.org");
        request.Headers.Add("Access-Control-Request-Method", "GET");
        using var response = await client.SendAsync(request, Cancellation);

        Assert.False(response.Headers.Contains("Access-Control-Allow-Origin"));
    }

    [Fact]
    public async Task Get_CrossOrigin_AllowsOnlyConfiguredOrigins()
    {
        await using var own = new ApiFactory { Settings = { ["Cors:Origins"] = "https://portal.example.org" } };
        using var client = own.CreateClient();
        Assert.Equal("https://portal.example.org", await GetAllowedOriginAsync(client, "https://portal.example.org"));
        Assert.Null(await GetAllowedOriginAsync(client, "https://evil.example.org"));
    }

    [Theory]
    [InlineData("/assets/index-BlRL2k3X.js", "public, max-age=31536000, immutable")]
    [InlineData("/sw.js", "no-cache")]
    [InlineData("/reader.html", "no-cache")]
    [InlineData("/assets/plain.js", "no-cache")]
    public void StaticFile_IsCachedAsImmutableOnlyIfItsNameHasAHash(string path, string expected) =>
        Assert.Equal(expected, Api.Pages.StaticPages.GetCacheControl(path));

    [Theory]
    [InlineData("/qrcode/demo/open-reader/0f8fad5b-d9cb-469f-a165-70867728950e", "/qrcode/demo/open-reader/0f8fad5b…")]
    [InlineData("/a/0F8FAD5BD9CB469FA16570867728950E/b", "/a/0F8FAD5B…/b")]
    [InlineData("/print/file/4X6GLP", "/print/file/…")]
    [InlineData("/PRINT/File/4X6GLP", "/PRINT/File/…")]
    [InlineData("/api/print/files/4X6GLP/job", "/api/print/files/…/job")]
    [InlineData("/print/static/2026-11-02-ZMNF5V.pdf", "/print/static/…")]
    [InlineData("/pointage/code/ABCD-1234", "/pointage/code/…")]
    [InlineData(
        "POST /file/{pin} failed for printfile/print-file:4X6GLP.",
        "POST /file/{pin} failed for printfile/print-file:…"
    )]
    [InlineData("Request [S1 dossier/dossier:123-700001] timed out", "Request [S1 dossier/dossier:… timed out")]
    [InlineData("Grain user/user:YWRh is invalid", "Grain user/user:… is invalid")]
    [InlineData("/healthz", "/healthz")]
    public void MaskSecrets_HidesSecretsInUrlPaths(string path, string expected) =>
        Assert.Equal(expected, api.Services.GetRequiredService<SecretMasker>().MaskSecrets(path));

    [Fact]
    public async Task SimulatorRoutes_WithoutSampleData_ReturnNotFound()
    {
        using var staff = api.CreateClientWithToken();
        foreach (
            var path in (string[])
                ["/sample/device/x", "/sample/room/x", "/sample/join?meetingID=1&fullName=a&checksum=00"]
        )
        {
            using var page = await staff.GetAsync(path.ToUri(), Cancellation);
            Assert.Equal(HttpStatusCode.NotFound, page.StatusCode);
        }

        using var meeting = await staff.PostAsync(
            "/bbb/demo/meeting/".ToUri(),
            new StringContent("""{"name":"a","idempotent_id":"1"}""", null, "application/json"),
            Cancellation
        );
        Assert.Equal(1, (int)(await meeting.ReadJsonAsync())["err"]!);
    }

    [Fact]
    public async Task Post_BodyThatIsTooLarge_IsRefusedBeforeItIsRead()
    {
        await using var running = await ApiServer.StartAsync("--Limits:BodyBytes", "2048");
        using var client = running.CreateClient();
        using var response = await client.PostAsync(
            "/api/tokens".ToUri(),
            new StringContent(new string(' ', 5000), null, "application/json"),
            Cancellation
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "too_large");
    }

    private static async Task<string?> GetAllowedOriginAsync(HttpClient client, string origin)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/healthz".ToUri());
        request.Headers.Add("Origin", origin);
        using var response = await client.SendAsync(request, Cancellation);
        return response.Headers.TryGetValues("Access-Control-Allow-Origin", out var values) ? values.Single() : null;
    }
}
