using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Actors.Http;

namespace Actors.Platform.Tests.Network;

public sealed class OutboundConnectionsTests
{
    private const string Host = "hooks.example.org";
    private const string Url = $"https://{Host}/";

    [Theory]
    [InlineData(Host, 1, PrivateAuthority.ServerUsage, true, "201")]
    [InlineData(Host, 1, PrivateAuthority.ServerUsage, false, "tls")]
    [InlineData("other.example.org", 1, PrivateAuthority.ServerUsage, true, "tls")]
    [InlineData(Host, -1, PrivateAuthority.ServerUsage, true, "tls")]
    [InlineData(Host, 1, PrivateAuthority.ClientUsage, true, "tls")]
    public async Task Request_WithAPrivateAuthority_AcceptsOnlyAValidChain(
        string name,
        int days,
        string usage,
        bool isTrusted,
        string expected
    )
    {
        using var authority = new PrivateAuthority();
        using var other = new PrivateAuthority();
        using var proxy = new InspectingProxy(authority.Issue(name, days, usage));
        var bundle = isTrusted ? authority.BundlePath : other.BundlePath;

        Assert.Equal(expected, await SendAsync(new() { Proxy = proxy.HostAndPort, Authority = bundle }, Url));
    }

    [Theory]
    [InlineData(Url, 407, "proxy_authentication")]
    [InlineData($"http://{Host}/", 407, "proxy_authentication")]
    [InlineData(Url, 403, "proxy_refused")]
    [InlineData(Url, 503, "proxy_gateway")]
    public async Task Request_RefusedByTheProxy_NamesTheReasonButNotThePassword(string url, int status, string expected)
    {
        using var proxy = new InspectingProxy(status: status);

        Assert.Equal(expected, await SendAsync(new() { Proxy = $"http://ada:hush@/%23@{proxy.HostAndPort}" }, url));

        var header = $"Proxy-Authorization: Basic {Convert.ToBase64String("ada:hush@/#"u8)}";
        Assert.Equal(status == 407, proxy.Lines.Contains(header, StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("http://ada:hush@127.0.0.1:1")]
    [InlineData("http://unknown.example.org:3128")]
    public async Task Request_WithAnUnreachableProxy_BlamesTheProxy(string proxy) =>
        Assert.Equal("proxy_unreachable", await SendAsync(new() { Proxy = proxy }, Url));

    [Theory]
    [InlineData("mixed.example.org")]
    [InlineData("169.254.169.254")]
    [InlineData("[fd00::1]")]
    [InlineData("0xa000001")]
    [InlineData("intranet")]
    [InlineData("metadata.google.INTERNAL.")]
    [InlineData(null)]
    public async Task Request_ToAnInternalHostOrTheProxyItself_NeverReachesTheProxy(string? host)
    {
        using var proxy = new InspectingProxy(status: 403);

        var answer = await SendAsync(new() { Proxy = proxy.HostAndPort }, $"https://{host ?? proxy.HostAndPort}/");

        Assert.Equal("address", answer);
        Assert.Empty(proxy.Lines);
    }

    [Theory]
    [InlineData("town.fr", "https://crm.town.fr", true)]
    [InlineData("a.org, .Town.fr", "https://town.fr.", true)]
    [InlineData("*.town.fr", "https://downtown.fr", false)]
    [InlineData("town.fr:443", "https://town.fr", true)]
    [InlineData("town.fr:443", "https://town.fr:8443", false)]
    [InlineData("10.0.0.0/8", "https://10.1.2.3", true)]
    [InlineData("fd00::1", "https://[fd00::1]", true)]
    [InlineData("*", Url, true)]
    [InlineData(",", Url, false)]
    [InlineData("", "https://localhost:5080", true)]
    [InlineData("", "http://town.fr", true)]
    public void Proxy_FromTheEnvironment_FollowsTheBypassList(string list, string url, bool isBypassed)
    {
        var variables = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["HTTPS_PROXY"] = "proxy:3128",
            ["no_proxy"] = list,
        };

        Assert.Equal(isBypassed, new OutboundProxy(new(), variables.GetValueOrDefault).IsBypassed(new Uri(url)));
    }

    [Theory]
    [InlineData("http://proxy:3128/path?query", "http://proxy:3128/")]
    [InlineData(" ada:hush@[fd00::1]:3128 ", "http://[fd00::1]:3128/")]
    [InlineData("SOCKS5H://proxy", "socks5://proxy:1080/")]
    [InlineData("socks4a://proxy:9050", "socks4a://proxy:9050/")]
    [InlineData("http://:", null)]
    [InlineData("socks5://", null)]
    public void Proxy_FromTheEnvironment_AcceptsTheFormsOfCurlAndIgnoresOthers(string value, string? expected)
    {
        var proxy = new OutboundProxy(new(), name => name is "ALL_PROXY" ? value : null);

        Assert.Equal(expected, proxy.GetProxy(new Uri(Url))?.AbsoluteUri);
    }

    [Fact]
    public void Certificate_ThatOnlyTheSystemTrusts_FailsWithAnExclusiveAuthority()
    {
        using var own = new PrivateAuthority();
        using var system = new PrivateAuthority();
        using var certificate = system.Issue(Host).TargetCertificate;
        using var chain = new X509Chain();
        var additional = ServerCertificates.CreateValidator(own.BundlePath)!;
        var exclusive = ServerCertificates.CreateExclusiveValidator(own.BundlePath);

        Assert.True(additional(this, certificate, chain, SslPolicyErrors.None));
        Assert.False(exclusive(this, certificate, chain, SslPolicyErrors.None));
    }

    [Fact]
    public void Proxy_InTheSettings_WinsOverTheEnvironment()
    {
        var proxy = new OutboundProxy(new() { Proxy = "http://proxy:3128", Bypass = ["town.fr"] }, _ => Host);

        Assert.Equal(new Uri("http://proxy:3128"), proxy.GetProxy(new Uri(Url)));
    }

    [Fact]
    public void Validate_WrongSettings_NamesEachWithoutThePassword()
    {
        var options = new OutboundOptions
        {
            Proxy = "http://ada:hush@proxy/proxy.pac",
            Bypass = ["https://town.fr"],
            Authority = "missing.pem",
        };

        Assert.Equal(3, options.Validate().Count());
        Assert.DoesNotContain("hush", string.Concat(options.Validate()), StringComparison.Ordinal);
    }

    private static async Task<string> SendAsync(OutboundOptions options, string url)
    {
        var outbound = new OutboundConnections(options, new NetworkWithoutPublicNames());
        using var client = new HttpClient(outbound.CreateGuardedHandler(_ => false));
        try
        {
            using var response = await client.GetAsync(new Uri(url), TestContext.Current.CancellationToken);
            return $"{(int)response.StatusCode}";
        }
        catch (HttpRequestException exception)
        {
            Assert.DoesNotContain("hush", exception.ToString(), StringComparison.Ordinal);
            return OutboundFailures.Classify(exception);
        }
    }

    private sealed class NetworkWithoutPublicNames : INetwork
    {
        public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
            host is "mixed.example.org"
                ? Task.FromResult<IPAddress[]>([IPAddress.Parse("93.184.216.34"), IPAddress.Parse("10.0.0.1")])
                : throw new SocketException((int)SocketError.HostNotFound);

        public ValueTask<Stream> ConnectAsync(IPEndPoint endPoint, CancellationToken cancellationToken) =>
            new SocketNetwork().ConnectAsync(endPoint, cancellationToken);
    }
}
