using System.Security.Cryptography.X509Certificates;
using Actors.Api.Auth;
using Actors.Api.Https;
using Actors.Api.Operations;
using Actors.Api.Problems;

namespace Actors.Platform.Tests.Https;

/// <summary>Replaces an authority whose rights are too broad, on a server that is open to the local network.</summary>
public sealed class LocalAuthorityTests : IAsyncLifetime
{
    private const string TooBroad = "more rights than it needs";
    private const string StillTrusted = "may still trust";

    private readonly FakeScanners _scanners = new();
    private ApiServer _server = null!;
    private Caller _admin = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private LocalAuthorityService Service => _server.Services.GetRequiredService<LocalAuthorityService>();

    private AuthorityState State => _server.Services.GetRequiredService<LocalAuthority>().ReadState();

    private LocalNetworkAccess Access => _server.Services.GetRequiredService<LocalNetwork>().GetStatus().Access!;

    private string AuthorityPath => Path.Combine(_server.DataPath, "https", "ca.crt");

    public async ValueTask InitializeAsync()
    {
        MachineNames names = new(["localhost"], [IPAddress.Loopback, IPAddress.Parse("192.168.1.20")])
        {
            Subnets = [IPNetwork.Parse("192.168.1.0/24")],
        };
        _server = await ApiServer.StartAsync(
            services =>
                services.AddSingleton<MachineNamesSource>(() => names).AddSingleton<IUnsyncedScanners>(_scanners),
            "--Https:Port=0"
        );
        _admin = await CreateCallerAsync(Scopes.Admin);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Status_ByTheAuthoritysUsages_ReportsAllButOneForServers()
    {
        const string Servers = "1.3.6.1.5.5.7.3.1";
        const string Emails = "1.3.6.1.5.5.7.3.4";
        Assert.DoesNotContain(TooBroad, await GetStatusAsync(), StringComparison.Ordinal);

        foreach (
            var usages in (string[][])
                [
                    [],
                    [Servers, Emails],
                    ["2.5.29.37.0"],
                ]
        )
        {
            BroadAuthority.Write(_server.DataPath, usages);
            Assert.Contains(TooBroad, await GetStatusAsync(), StringComparison.Ordinal);
        }

        BroadAuthority.Write(_server.DataPath, Servers);
        Assert.DoesNotContain(TooBroad, await GetStatusAsync(), StringComparison.Ordinal);

        await File.WriteAllTextAsync(AuthorityPath, "damaged", Cancellation);
        Assert.DoesNotContain(TooBroad, await GetStatusAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Replace_BroadAuthority_ServesANewOneAndRemindsUntilConfirmed()
    {
        var fingerprint = BroadAuthority.Write(_server.DataPath);
        await _server.Services.GetRequiredService<LocalNetworkService>().OpenAsync(_admin);
        using var old = X509CertificateLoader.LoadCertificateFromFile(AuthorityPath);
        Assert.Equal(fingerprint, Access.Fingerprint);
        await ConnectAsync(old);

        await Service.ReplaceAsync(_admin, accepted: [], Cancellation);

        using var current = X509CertificateLoader.LoadCertificateFromFile(AuthorityPath);
        await ConnectAsync(current);
        await Assert.ThrowsAsync<HttpRequestException>(() => ConnectAsync(old));
        Assert.Equal(new(Access.CertificatePageUrl, Access.Fingerprint), Service.FindDownload(_admin));
        using var console = _server.CreateClient();
        await console.WaitForAuditRecordAsync(fingerprint);

        // A second request must not make the phones start again.
        await Assert.ThrowsAsync<ProblemException>(() => Service.ReplaceAsync(_admin, accepted: [], Cancellation));
        await _server.RestartAsync("--Https:Port=0");
        await ConnectAsync(current);
        Assert.Equal(new(Broad: null, fingerprint), State);
        Assert.Contains(StillTrusted, await GetStatusAsync(), StringComparison.Ordinal);

        await Service.ConfirmRemovalAsync(_admin);

        Assert.DoesNotContain(StillTrusted, await GetStatusAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Replace_WithTheHttpsOption_OffersTheNewAuthorityOnThePlainPort()
    {
        var fingerprint = BroadAuthority.Write(_server.DataPath);
        await _server.RestartAsync("--Https:Enabled=true");

        await Service.ReplaceAsync(_admin, accepted: [], Cancellation);

        var download = Service.FindDownload(_admin)!;
        using var phone = _server.CreateClient(admin: false);
        using var served = X509Certificate2.CreateFromPem(await phone.GetStringAsync("/ca.crt".ToUri(), Cancellation));
        Assert.Equal($"http://192.168.1.20:{_server.BaseAddress.Port}/ca", download.Location);
        Assert.Equal(LocalAuthority.GetFingerprint(served), download.Fingerprint);
        Assert.NotEqual(fingerprint, download.Fingerprint);
    }

    [Fact]
    public async Task Replace_WhileScannersHaveNotSynced_NeedsEachToBeAccepted()
    {
        var fingerprint = BroadAuthority.Write(_server.DataPath);
        _scanners.Unsynced = [new("Fair", "Gate"), new("Fair", "Cellar")];

        await Assert.ThrowsAsync<ProblemException>(() => Service.ReplaceAsync(_admin, accepted: [], Cancellation));
        await Assert.ThrowsAsync<ProblemException>(() =>
            Service.ReplaceAsync(_admin, [_scanners.Unsynced[0]], Cancellation)
        );
        Assert.Equal(fingerprint, State.Broad);

        await Service.ReplaceAsync(_admin, _scanners.Unsynced, Cancellation);

        Assert.Null(State.Broad);
        using var console = _server.CreateClient();
        await console.WaitForAuditRecordAsync("before all scanners had synced");
    }

    [Fact]
    public async Task Replace_ByAnyoneButAPermanentAdministrator_IsRefused()
    {
        var fingerprint = BroadAuthority.Write(_server.DataPath);
        var auditor = await CreateCallerAsync(Scopes.AuditRead);
        var temporary = await CreateCallerAsync(Scopes.Admin, TimeProvider.System.GetUtcNow().AddHours(1));

        await Assert.ThrowsAsync<ProblemException>(() => Service.ListUnsyncedAsync(auditor, Cancellation));
        await Assert.ThrowsAsync<ProblemException>(() => Service.ReplaceAsync(auditor, accepted: [], Cancellation));
        await Assert.ThrowsAsync<ProblemException>(() => Service.ReplaceAsync(temporary, accepted: [], Cancellation));
        await Assert.ThrowsAsync<ProblemException>(() => Service.ConfirmRemovalAsync(auditor));

        Assert.Equal(new(fingerprint), State);
    }

    private async Task<string> GetStatusAsync()
    {
        using var admin = _server.CreateClient();
        return await admin.GetStringAsync("/api/status".ToUri(), Cancellation);
    }

    private async Task ConnectAsync(X509Certificate2 trusted)
    {
        using var handler = new SocketsHttpHandler();
        handler.SslOptions.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { trusted },
            RevocationMode = X509RevocationMode.NoCheck,
        };
        using var phone = new HttpClient(handler);
        await phone.GetStringAsync(new Uri($"https://127.0.0.1:{Access.HttpsPort}/healthz"), Cancellation);
    }

    private async Task<Caller> CreateCallerAsync(string scope, DateTimeOffset? expiresAt = null)
    {
        using var admin = _server.CreateClient();
        var request = new CreateTokenRequest("Organiser", [scope], expiresAt);
        using var created = await admin.PostAsJsonAsync("/api/tokens", request, Cancellation);
        return new((string)(await created.ReadJsonAsync())["id"]!, "Organiser", [scope]) { IsConsole = true };
    }

    private sealed class FakeScanners : IUnsyncedScanners
    {
        public IReadOnlyList<UnsyncedScanner> Unsynced { get; set; } = [];

        public Task<IReadOnlyList<UnsyncedScanner>> ListAsync(Caller caller, CancellationToken cancellationToken) =>
            Task.FromResult(Unsynced);
    }
}
