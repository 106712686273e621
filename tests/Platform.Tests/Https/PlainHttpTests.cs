using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Actors.Platform.Tests.Https;

/// <summary>Requests over plain HTTP, to a process that also serves HTTPS.</summary>
public sealed class PlainHttpTests(PlainHttpTests.Server fixture) : IClassFixture<PlainHttpTests.Server>
{
    private const string Phone = "192.168.1.31";
    private const string Proxy = "10.0.0.9";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/ca")]
    [InlineData("/ca.crt")]
    [InlineData("/healthz")]
    [InlineData("/readyz")]
    public async Task Get_CertificateOrHealthCheck_IsServed(string path)
    {
        using var response = await SendAsync(fixture.Api, Phone, "GET", path);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Theory]
    [InlineData("/", "*/*")]
    [InlineData("/console", "*/*")]
    [InlineData("/console/sign-in?next=%2Fconsole%2Fteam", "*/*")]
    [InlineData("/print", "*/*")]
    [InlineData("/docs", "*/*")]
    [InlineData("/favicon.ico", "*/*")]
    [InlineData("/api/permits/check/x", "text/html,*/*")]
    [InlineData("/api/qr.png", "image/avif,image/*")]
    public async Task Get_Page_IsRedirectedToHttps(string path, string accept)
    {
        using var response = await SendAsync(fixture.Api, Phone, "GET", path, ("Accept", accept));

        Assert.Equal(HttpStatusCode.TemporaryRedirect, response.StatusCode);
        Assert.Equal($"https://127.0.0.1:{fixture.HttpsPort}{path}", response.Headers.Location!.OriginalString);
        Assert.False(response.Headers.Contains("Set-Cookie"));
    }

    [Theory]
    [InlineData("GET", "/api/tokens", "Authorization", "Bearer " + ApiFactory.AdminToken)]
    [InlineData("GET", "/orleans", "Authorization", "Basic eDp5")]
    [InlineData("GET", "/API/tokens", "Accept", "*/*")]
    [InlineData("GET", "/print/file/ABC234", "Accept", "*/*")]
    [InlineData("GET", "/print/qr", "Upgrade", "websocket")]
    [InlineData("GET", "/_blazor", "Upgrade", "websocket")]
    [InlineData("POST", "/console/sign-in", "Accept", "text/html")]
    [InlineData("POST", "/hubs/tally/negotiate", "Accept", "*/*")]
    [InlineData("POST", "/ca", "Accept", "*/*")]
    [InlineData("DELETE", "/api/tokens/x", "X-Forwarded-For", "127.0.0.1")]
    public async Task Send_ByAProgramOrAForm_IsRefusedWithTheHttpsAddress(
        string method,
        string path,
        string header,
        string value
    )
    {
        using var response = await SendAsync(fixture.Api, Phone, method, path, (header, value));

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
        var body = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.Contains($"Use https://127.0.0.1:{fixture.HttpsPort}.", body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("127.0.0.1", "http", HttpStatusCode.OK)]
    [InlineData("::1", "http", HttpStatusCode.OK)]
    [InlineData(Proxy, "https", HttpStatusCode.OK)]
    [InlineData(Proxy, "http", HttpStatusCode.TemporaryRedirect)]
    [InlineData(Phone, "https", HttpStatusCode.Forbidden)]
    public async Task Get_SignInPage_IsServedToThisComputerAndThroughAKnownProxysHttps(
        string peer,
        string forwardedScheme,
        HttpStatusCode expected
    )
    {
        (string, string)[] headers = [("X-Forwarded-Proto", forwardedScheme), ("X-Forwarded-For", "203.0.113.9")];

        using var response = await SendAsync(fixture.Api, peer, "GET", "/console/sign-in", headers);

        Assert.Equal(expected, response.StatusCode);
    }

    [Fact]
    public async Task Get_WithAnOwnCertificate_IsRedirectedToThePublicAddressOnlyWhileHttpsIsServed()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "server.pfx");
        using var key = ECDsa.Create();
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = new CertificateRequest(
            "CN=town.example",
            key,
            HashAlgorithmName.SHA256
        ).CreateSelfSigned(now.AddDays(-1), now.AddDays(90));
        await File.WriteAllBytesAsync(file, certificate.Export(X509ContentType.Pfx), Cancellation);
        await using var api = await ApiServer.StartAsync("--Public:Url=https://town.example");
        using var behindAProxy = await SendAsync(api, Phone, "GET", "/console/sign-in");

        await api.RestartAsync(
            "--Public:Url=https://town.example",
            $"--Urls={api.BaseAddress};https://0.0.0.0:0",
            $"--Kestrel:Certificates:Default:Path={file}"
        );

        using var response = await SendAsync(api, Phone, "GET", "/console/sign-in");
        Assert.Equal(HttpStatusCode.OK, behindAProxy.StatusCode);
        Assert.Equal(new Uri("https://town.example/console/sign-in"), response.Headers.Location);
    }

    private static async Task<HttpResponseMessage> SendAsync(
        ApiServer api,
        string peer,
        string method,
        string path,
        params (string Name, string Value)[] headers
    )
    {
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false });
        using var request = new HttpRequestMessage(new(method), new Uri(api.BaseAddress, path));
        request.Headers.Add(ApiServer.ClientAddressHeader, peer);
        foreach (var (name, value) in headers)
        {
            request.Headers.Add(name, value);
        }

        return await client.SendAsync(request, Cancellation);
    }

    public sealed class Server : IAsyncLifetime
    {
        public int HttpsPort { get; } = LoopbackPorts.Allocate();

        public ApiServer Api { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Api = await ApiServer.StartAsync(
                "--Https:Enabled=true",
                $"--Https:Port={HttpsPort}",
                $"--Proxy:Known={Proxy}"
            );

        public ValueTask DisposeAsync() => Api.DisposeAsync();
    }
}
