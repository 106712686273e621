using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Cryptography.X509Certificates;
using Actors.Api.Auth;
using Actors.Api.Https;
using Actors.Api.Operations;
using Actors.Api.Problems;
using Actors.Platform.Tests.Stores;

namespace Actors.Platform.Tests.Https;

/// <summary>Opens real ports, and reaches them over loopback. The machine's own addresses are made up.</summary>
public sealed class LocalNetworkTests : IAsyncLifetime
{
    private readonly string[] _settings = ["--Https:Port=0"];
    private string[] _addresses = ["192.168.1.20/24"];
    private ApiServer _server = null!;
    private Caller _admin = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private LocalNetworkService Service => _server.Services.GetRequiredService<LocalNetworkService>();

    private LocalNetworkStatus Status => _server.Services.GetRequiredService<LocalNetwork>().GetStatus();

    public async ValueTask InitializeAsync()
    {
        _server = await ApiServer.StartAsync(
            services => services.AddSingleton<MachineNamesSource>(() => CreateNames(_addresses)),
            _settings
        );
        _admin = await CreateCallerAsync(Scopes.Admin);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Open_OverHttps_ServesTheApiOnlyAtItsOwnAddressAndWithoutTheSetupPage()
    {
        await Service.OpenAsync(_admin);

        using var phone = await CreateTrustingClientAsync();
        Assert.Equal(HttpStatusCode.OK, await SendAsync(phone, "GET", "/console/sign-in"));
        Assert.Equal(HttpStatusCode.Unauthorized, await SendAsync(phone, "GET", "/api/tokens"));
        Assert.Equal(HttpStatusCode.NotFound, await SendAsync(phone, "GET", "/console/setup"));
        Assert.Equal(HttpStatusCode.NotFound, await SendAsync(phone, "POST", "/Console/SETUP/"));
        var localhost = $"localhost:{Status.Access!.HttpsPort}";
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await SendAsync(phone, "GET", "/console/sign-in", localhost));
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await SendAsync(phone, "GET", "/healthz", "127.0.0.1:1"));
        using var console = _server.CreateClient();
        await console.WaitForAuditRecordAsync("192.168.1.20");
    }

    [Theory]
    [InlineData("192.168.1.0/24", "192.168.1.20/24", "192.168.1.31", true)]
    [InlineData("192.168.1.0/24", "192.168.1.20/24", "203.0.113.9", false)]
    [InlineData("192.168.1.0/24", "192.168.1.20/24", "192.168.2.31", false)]
    [InlineData("192.168.1.0/24", "10.0.0.7/24", "10.0.0.8", false)]
    [InlineData("192.168.1.0/24", "10.0.0.7/24", "192.168.1.31", false)]
    [InlineData("192.168.1.0/24", "192.168.1.20/16", "192.168.1.31", false)]
    [InlineData("10.0.0.0/8", "10.5.5.20/24", "10.5.5.31", false)]
    [InlineData("10.0.0.0/8", "10.5.5.20/8", "10.9.9.31", true)]
    public void IsAllowed_Connection_NeedsBothEndsOnTheChosenSubnet(
        string chosen,
        string own,
        string peer,
        bool expected
    )
    {
        var names = CreateNames([own]);

        var isAllowed = LocalNetworkListener.IsAllowed(
            IPNetwork.Parse(chosen),
            () => names,
            names.ReachableAddresses.Single(),
            IPAddress.Parse(peer)
        );

        Assert.Equal(expected, isAllowed);
    }

    [Fact]
    public async Task Open_OverPlainHttp_ServesOnlyTheCertificateAndItsPage()
    {
        await Service.OpenAsync(_admin);
        using var phone = CreatePlainClient();
        phone.DefaultRequestHeaders.Authorization = new("Bearer", ApiFactory.AdminToken);
        phone.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");

        var page = await phone.GetStringAsync("/ca".ToUri(), Cancellation);

        var shown = page.Replace("<wbr>", "", StringComparison.Ordinal);
        Assert.Contains(Status.Access!.Fingerprint, shown, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, await SendAsync(phone, "HEAD", "/ca.crt"));
        string[] paths = ["/", "/console/sign-in", "/api/tokens", "/healthz", "/ca.key", "/ca/x", "/ca/..%2Fhealthz"];
        foreach (var path in paths)
        {
            Assert.Equal(HttpStatusCode.NotFound, await SendAsync(phone, "GET", path));
        }

        foreach (var method in (string[])["POST", "PUT", "DELETE", "OPTIONS", "TRACE"])
        {
            Assert.Equal(HttpStatusCode.NotFound, await SendAsync(phone, method, "/ca"));
        }

        foreach (var host in (string[])["attacker.example", $"localhost:{Status.Access.HttpPort}"])
        {
            Assert.Equal(HttpStatusCode.MisdirectedRequest, await SendAsync(phone, "GET", "/ca", host));
        }

        foreach (var path in (string[])["/ca", "/_blazor"])
        {
            using var socket = new ClientWebSocket();
            var url = new Uri($"ws://127.0.0.1:{Status.Access.HttpPort}{path}");
            await Assert.ThrowsAsync<WebSocketException>(() => socket.ConnectAsync(url, Cancellation));
        }
    }

    [Fact]
    public async Task Open_ByOtherStaffOrATemporaryAdministrator_IsRefused()
    {
        var auditor = await CreateCallerAsync(Scopes.AuditRead);
        var temporary = await CreateCallerAsync(Scopes.Admin, TimeProvider.System.GetUtcNow().AddHours(1));

        await Assert.ThrowsAsync<ProblemException>(() => Service.OpenAsync(auditor));
        await Assert.ThrowsAsync<ProblemException>(() => Service.OpenAsync(temporary));

        Assert.False(Status.IsChosen);
        await Service.OpenAsync(_admin);
        await Assert.ThrowsAsync<ProblemException>(() => Service.CloseAsync(auditor));
        Assert.NotNull(Status.Access);
    }

    [Theory]
    [InlineData("--Public:Url=https://town.example")]
    [InlineData("--Proxy:Known=127.0.0.1")]
    [InlineData("--Https:Enabled=true")]
    [InlineData("--Urls=http://0.0.0.0:0")]
    public async Task Restart_WithAnAddressAProxyOrHttps_ForgetsTheChoiceAndRefusesIt(string setting)
    {
        await Service.OpenAsync(_admin);

        await _server.RestartAsync([.. _settings, setting]);

        Assert.False(Status.IsChosen);
        Assert.False(File.Exists(Path.Combine(_server.DataPath, LocalNetworkChoice.FileName)));
        var refusal = await Assert.ThrowsAsync<ProblemException>(() => Service.OpenAsync(_admin));
        Assert.Contains("only on a single process", refusal.Text.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task PublicAddress_AndTheLocalNetwork_ExcludeEachOther()
    {
        var addresses = _server.Services.GetRequiredService<PublicAddressService>();
        await Service.OpenAsync(_admin);
        await Assert.ThrowsAsync<ProblemException>(() => addresses.SavePublicAddressAsync(_admin, "town.example"));

        await Service.CloseAsync(_admin);
        await addresses.SavePublicAddressAsync(_admin, "town.example");

        await Assert.ThrowsAsync<ProblemException>(() => Service.OpenAsync(_admin));
    }

    [Fact]
    public async Task Close_WithOpenConnections_EndsThemAndStaysClosedAfterARestart()
    {
        await Service.OpenAsync(_admin);
        var access = Status.Access!;
        using var phone = await CreateTrustingClientAsync();
        using var signIn = new FormUrlEncodedContent([new("token", ApiFactory.AdminToken)]);
        using var signedIn = await phone.PostAsync("/console/sign-in".ToUri(), signIn, Cancellation);
        using var socket = new ClientWebSocket();
        await socket.ConnectAsync(new($"wss://127.0.0.1:{access.HttpsPort}/_blazor"), phone, Cancellation);

        await Service.CloseAsync(_admin);

        await Assert.ThrowsAsync<WebSocketException>(() => socket.ReceiveAsync(new byte[1], Cancellation));
        await AssertClosedAsync(access.HttpsPort);
        await AssertClosedAsync(access.HttpPort);
        using var console = _server.CreateClient();
        await console.GetUntilAsync("/api/audit?descending=true", page =>
            page.ToJsonString().Contains(PlatformAudit.CloseLocalNetwork.Code, StringComparison.Ordinal)
        );
        await _server.RestartAsync(_settings);
        Assert.False(Status.IsChosen);
    }

    [Fact]
    public async Task Restart_KeepsTheChoiceTheCertificateAndTheConsolesAddress_ButABackupDoesNot()
    {
        await Service.OpenAsync(_admin);
        var fingerprint = Status.Access!.Fingerprint;

        await _server.RestartAsync(_settings);

        Assert.Equal(fingerprint, Status.Access!.Fingerprint);
        using var phone = await CreateTrustingClientAsync();
        using var console = _server.CreateClient();
        Assert.Equal(HttpStatusCode.OK, await SendAsync(phone, "GET", "/healthz"));
        Assert.Equal(HttpStatusCode.OK, await SendAsync(console, "GET", "/healthz"));
        using var folder = new TemporaryFolder();
        var backup = await new Installation(_server.DataPath, Database: null).BackUpAsync();
        await new Installation(folder.Path, Database: null).RestoreAsync(backup);
        Assert.Empty(Directory.GetFiles(folder.Path, LocalNetworkChoice.FileName, SearchOption.AllDirectories));
    }

    [Fact]
    public async Task TakenPort_AtStartupOrOnOpening_IsReportedAndCanBeRetried()
    {
        await Service.OpenAsync(_admin);
        using var other = new TcpListener(IPAddress.Any, port: 0);
        other.Start();

        // Only the second port is taken, so the first must be given up again.
        var httpsPort = ((IPEndPoint)other.LocalEndpoint).Port - 1;
        await _server.RestartAsync($"--Https:Port={httpsPort}");

        using var console = _server.CreateClient();
        await console.WaitForStatusProblemAsync("another program is using port");
        Assert.Null(Status.Access);
        await Assert.ThrowsAsync<ProblemException>(() => Service.OpenAsync(_admin));
        await AssertClosedAsync(httpsPort);
        other.Stop();
        await Service.OpenAsync(_admin);
        Assert.Equal(httpsPort, Status.Access!.HttpsPort);
        Assert.Empty(Status.Warnings);
    }

    [Fact]
    public async Task Status_AfterTheAddressChanged_AsksForNewLinksButNotForANewCertificate()
    {
        await Service.OpenAsync(_admin);

        _addresses = [];
        Assert.Contains("not on a local network", Assert.Single(Status.Warnings).English, StringComparison.Ordinal);
        _addresses = ["192.168.1.77/24"];

        Assert.Contains("address has changed", Assert.Single(Status.Warnings).English, StringComparison.Ordinal);
        Assert.Equal("192.168.1.77", Status.Access!.Address);
        Assert.True(_server.Services.GetRequiredService<LocalCertificate>().Current.MatchesHostname("192.168.1.77"));
        await Service.OpenAsync(_admin);
        Assert.Empty(Status.Warnings);
    }

    [Fact]
    public async Task Status_OnAnotherNetwork_IsClosedUntilItIsOpenedThere()
    {
        await Service.OpenAsync(_admin);

        _addresses = ["10.0.0.7/22"];
        await _server.RestartAsync(_settings);

        Assert.Null(Status.Access);
        Assert.Contains("(192.168.1.0/24)", $"{Assert.Single(Status.Warnings)}", StringComparison.Ordinal);
        await Assert.ThrowsAsync<ProblemException>(() => Service.OpenAsync(_admin));
        _addresses = ["192.168.1.20/24"];
        Assert.NotNull(Status.Access);
        _addresses = ["10.0.0.7/22"];
        await Service.OpenAsync(_admin, Status.AddressOnOtherNetwork);
        await _server.RestartAsync(_settings);
        Assert.Equal("10.0.0.7", Status.Access!.Address);
        _addresses = ["192.168.1.20/24"];
        Assert.Null(Status.Access);
    }

    [Theory]
    [InlineData("192.168.1.20/24", true)]
    [InlineData("192.168.8.20/24", false)]
    public async Task Start_ChoiceWithoutAPrefixLength_BelongsToTheSubnetOfItsAddress(string own, bool isOpen)
    {
        await File.WriteAllTextAsync(
            Path.Combine(_server.DataPath, LocalNetworkChoice.FileName),
            """{"Address":"192.168.1.20","Port":5443,"Fingerprint":"AB:CD"}""",
            Cancellation
        );
        _addresses = [own];

        await _server.RestartAsync(_settings);

        Assert.True(Status.IsChosen);
        Assert.Equal(isOpen, Status.Access is not null);
    }

    [Fact]
    public async Task Status_AfterTheAuthorityWasReplaced_AsksForANewCertificate()
    {
        await Service.OpenAsync(_admin);
        Directory.Delete(Path.Combine(_server.DataPath, "https"), recursive: true);

        await _server.RestartAsync(_settings);

        Assert.Contains(Status.Warnings, warning =>
            warning.English.StartsWith("The certificate has changed", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Open_OnSeveralNetworks_UsesTheChosenAddressOnlyIfItIsThisMachines()
    {
        _addresses = ["192.168.1.20/24", "10.0.0.7/24"];

        await Service.OpenAsync(_admin, "attacker.example");
        Assert.Equal("192.168.1.20", Status.Access!.Address);
        await Service.OpenAsync(_admin, "10.0.0.7");
        await Service.OpenAsync(_admin);

        Assert.Equal("10.0.0.7", Status.Access!.Address);
    }

    /// <param name="addresses">This machine's addresses, each with the length of its subnet's prefix.</param>
    private static MachineNames CreateNames(string[] addresses) =>
        new(["localhost"], [IPAddress.Loopback, .. addresses.Select(address => IPAddress.Parse(address.Split('/')[0]))])
        {
            Subnets = [.. addresses.Select(IPNetwork.Parse)],
        };

    private static async Task AssertClosedAsync(int port)
    {
        using var client = new TcpClient();
        await Assert.ThrowsAsync<SocketException>(async () =>
            await client.ConnectAsync(IPAddress.Loopback, port, Cancellation)
        );
    }

    private static async Task<HttpStatusCode> SendAsync(
        HttpClient client,
        string method,
        string path,
        string? host = null
    )
    {
        using var request = new HttpRequestMessage(new(method), path) { Headers = { Host = host } };
        using var response = await client.SendAsync(request, Cancellation);
        return response.StatusCode;
    }

    private async Task<Caller> CreateCallerAsync(string scope, DateTimeOffset? expiresAt = null)
    {
        using var admin = _server.CreateClient();
        var request = new CreateTokenRequest("Organiser", [scope], expiresAt);
        using var created = await admin.PostAsJsonAsync("/api/tokens", request, Cancellation);
        return new((string)(await created.ReadJsonAsync())["id"]!, "Organiser", [scope]) { IsConsole = true };
    }

    private HttpClient CreatePlainClient() =>
        new() { BaseAddress = new($"http://127.0.0.1:{Status.Access!.HttpPort}") };

    /// <summary>Creates a client that trusts only the certificate that it downloads over plain HTTP.</summary>
    private async Task<HttpClient> CreateTrustingClientAsync()
    {
        using var plain = CreatePlainClient();
        var authority = X509Certificate2.CreateFromPem(await plain.GetStringAsync("/ca.crt".ToUri(), Cancellation));
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        handler.SslOptions.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { authority },
            RevocationMode = X509RevocationMode.NoCheck,
        };
        return new(handler) { BaseAddress = new($"https://127.0.0.1:{Status.Access!.HttpsPort}") };
    }
}
