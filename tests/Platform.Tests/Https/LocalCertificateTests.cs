using System.Runtime.Versioning;
using System.Security.Cryptography.X509Certificates;
using Actors.Api.Https;

namespace Actors.Platform.Tests.Https;

public sealed class LocalCertificateTests : IDisposable
{
    private static readonly MachineNames s_initialMachineNames = new(
        ["localhost", "counter"],
        [IPAddress.Loopback, IPAddress.Parse("192.168.1.7"), IPAddress.Parse("203.0.113.9")]
    );
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-https-").FullName;
    private readonly FakeTimeProvider _time = new(TimeProvider.System.GetUtcNow());
    private MachineNames _currentMachineNames = s_initialMachineNames;

    [Fact]
    public void Certificate_OnFirstUse_IsSignedByTheStoredAuthority()
    {
        using var certificate = CreateCertificate();
        using var chain = CreateChain(certificate);

        Assert.True(
            chain.Build(certificate.Current),
            string.Join(',', chain.ChainStatus.Select(status => status.StatusInformation))
        );
        Assert.True(certificate.Current.MatchesHostname("192.168.1.7"));
        Assert.True(certificate.Current.MatchesHostname("counter"));
        Assert.True((certificate.Current.NotAfter - certificate.Current.NotBefore).TotalDays < 398);
    }

    [Fact]
    [UnsupportedOSPlatform("windows")]
    public void KeyFile_IsAccessibleOnlyToItsOwner()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no Unix file modes.");
        using var certificate = CreateCertificate();

        Assert.NotNull(certificate.Current);
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite,
            File.GetUnixFileMode(Path.Combine(_folder, "ca.key"))
        );
    }

    [Fact]
    public void Certificate_WhenAPrivateIpAddressChanges_KeepsTheAuthority()
    {
        using var certificate = CreateCertificate();
        var before = certificate.Current;
        var authority = File.ReadAllText(certificate.AuthorityPath);
        _currentMachineNames = s_initialMachineNames with { Addresses = [IPAddress.Parse("10.3.4.5")] };
        _time.Advance(TimeSpan.FromMinutes(1));

        Assert.NotEqual(before.Thumbprint, certificate.Current.Thumbprint);
        Assert.True(certificate.Current.MatchesHostname("10.3.4.5"));
        Assert.Equal(authority, File.ReadAllText(certificate.AuthorityPath));
    }

    [Fact]
    public void Certificate_ForAHostOutsideTheNameConstraints_IsSignedByANewAuthority()
    {
        using var certificate = CreateCertificate();
        Assert.NotNull(certificate.Current);
        var authority = File.ReadAllText(certificate.AuthorityPath);
        _currentMachineNames = s_initialMachineNames with { DnsNames = ["elsewhere.example.org"] };
        _time.Advance(TimeSpan.FromMinutes(1));

        Assert.True(certificate.Current.MatchesHostname("elsewhere.example.org"));
        Assert.NotEqual(authority, File.ReadAllText(certificate.AuthorityPath));
    }

    [Fact]
    public void Certificate_NearExpiry_IsRenewed()
    {
        using var certificate = CreateCertificate();
        var before = certificate.Current;
        _time.Advance(LocalAuthority.CertificateLifetime - TimeSpan.FromDays(29));

        Assert.True(certificate.Current.NotAfter > before.NotAfter);
    }

    [Fact]
    public void Certificate_AfterARestart_ComesFromTheSameAuthority()
    {
        using var first = CreateCertificate();
        Assert.NotNull(first.Current);
        var authority = File.ReadAllText(first.AuthorityPath);
        using var second = CreateCertificate();
        using var chain = CreateChain(second);

        Assert.True(chain.Build(second.Current));
        Assert.Equal(authority, File.ReadAllText(first.AuthorityPath));
    }

    [Fact]
    public void Certificate_IssuedOutsideTheAuthoritysNameConstraints_IsNotTrusted()
    {
        var authority = new LocalAuthority(_folder, _time);
        using var root = authority.OpenOrCreate(s_initialMachineNames);
        using var stranger = authority.IssueCertificate(root, new MachineNames(["bank.example.org"], []));
        using var chain = new X509Chain
        {
            ChainPolicy =
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                CustomTrustStore = { root },
            },
        };

        Assert.False(chain.Build(stranger));
    }

    [Fact]
    public void Authority_Created_CanVouchOnlyForServers()
    {
        using var root = new LocalAuthority(_folder, _time).OpenOrCreate(s_initialMachineNames);

        var usages = Assert.Single(root.Extensions.OfType<X509EnhancedKeyUsageExtension>()).EnhancedKeyUsages;
        Assert.Equal("1.3.6.1.5.5.7.3.1", Assert.Single(usages.Cast<System.Security.Cryptography.Oid>()).Value);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static X509Chain CreateChain(LocalCertificate certificate)
    {
        Assert.NotNull(certificate.Current);
        return new X509Chain
        {
            ChainPolicy =
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                CustomTrustStore = { X509CertificateLoader.LoadCertificateFromFile(certificate.AuthorityPath) },
            },
        };
    }

    private LocalCertificate CreateCertificate() =>
        new(new LocalAuthority(_folder, _time), () => _currentMachineNames, _time);
}
