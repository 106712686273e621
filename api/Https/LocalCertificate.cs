using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;

namespace Actors.Api.Https;

/// <summary>The TLS certificate for <c>--https</c>, reissued near expiry or when host names or IPs change.</summary>
internal sealed class LocalCertificate(LocalAuthority authority, Func<MachineNames> names, TimeProvider time)
    : IDisposable
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_renewBefore = TimeSpan.FromDays(30);

    private readonly Lock _lock = new();
    private X509Certificate2? _certificate;
    private string _certifiedNames = "";
    private DateTimeOffset _checkAt;

    public string AuthorityPath => authority.CertificatePath;

    /// <summary>The SHA-256 fingerprint of the CA certificate, formatted as phones and browsers show it.</summary>
    public string AuthorityFingerprint
    {
        get
        {
            // Creates the CA if it does not exist yet.
            _ = Current;
            using var trusted = X509CertificateLoader.LoadCertificateFromFile(AuthorityPath);
            return string.Join(':', trusted.GetCertHash(HashAlgorithmName.SHA256).Select(part => $"{part:X2}"));
        }
    }

    public X509Certificate2 Current
    {
        get
        {
            lock (_lock)
            {
                var now = time.GetUtcNow();
                if (_certificate is null || now >= _checkAt)
                {
                    _checkAt = now + s_checkInterval;
                    RenewIfNeeded(now);
                }

                return _certificate!;
            }
        }
    }

    public void Dispose() => _certificate?.Dispose();

    private void RenewIfNeeded(DateTimeOffset now)
    {
        var wanted = names();
        var text = string.Join(' ', [.. wanted.Dns, .. wanted.Addresses.Select(address => address.ToString())]);
        if (
            _certificate is null
            || text != _certifiedNames
            || _certificate.NotAfter.ToUniversalTime() <= (now + s_renewBefore).UtcDateTime
        )
        {
            using var signer = authority.OpenOrCreate(wanted);

            // The old certificate is left to the garbage collector, because a TLS handshake may still be using it.
            _certificate = authority.Issue(signer, wanted);
            _certifiedNames = text;
        }
    }
}

/// <summary>A certificate authority (CA) for this machine, stored in the data folder and installed on phones.</summary>
internal sealed class LocalAuthority(string folder, TimeProvider time)
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";
    private static readonly TimeSpan s_authorityLifetime = TimeSpan.FromDays(10 * 365);
    private static readonly TimeSpan s_clockSkew = TimeSpan.FromDays(1);

    /// <summary>The validity period of an issued certificate. Browsers reject more than 398 days.</summary>
    public static readonly TimeSpan CertificateLifetime = TimeSpan.FromDays(200);

    public static LocalAuthority FromDataFolder(DataOptions data, TimeProvider time) =>
        new(Path.Combine(data.FullPath, "https"), time);

    public string CertificatePath => Path.Combine(folder, "ca.crt");

    private string KeyPath => Path.Combine(folder, "ca.key");

    /// <summary>Loads the CA, or creates one if it is missing, expires soon or does not permit these names.</summary>
    public X509Certificate2 OpenOrCreate(MachineNames names)
    {
        if (File.Exists(KeyPath) && File.Exists(CertificatePath))
        {
            var existing = X509Certificate2.CreateFromPemFile(CertificatePath, KeyPath);
            if (
                existing.NotAfter.ToUniversalTime() > time.GetUtcNow().UtcDateTime + CertificateLifetime
                && NameConstraints.PermitsAll(existing, names)
            )
            {
                return existing;
            }

            existing.Dispose();
        }

        return Create(names);
    }

    public X509Certificate2 Issue(X509Certificate2 authority, MachineNames names)
    {
        var alternatives = new SubjectAlternativeNameBuilder();
        foreach (var name in names.Dns)
        {
            alternatives.AddDnsName(name);
        }

        foreach (var address in names.Addresses)
        {
            alternatives.AddIpAddress(address);
        }

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Actors", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, critical: true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true)
        );
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new Oid(ServerAuthentication)], critical: false)
        );
        request.CertificateExtensions.Add(alternatives.Build());
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
                authority,
                includeKeyIdentifier: true,
                includeIssuerAndSerial: false
            )
        );
        var now = time.GetUtcNow();
        var serial = RandomNumberGenerator.GetBytes(16);
        // The serial number must be positive.
        serial[0] = (byte)((serial[0] & 0x7F) | 0x40);
        using var issued = request.Create(authority, now - s_clockSkew, now + CertificateLifetime, serial);
        using var withKey = issued.CopyWithPrivateKey(key);
        // TLS on Windows cannot use an ephemeral key, so reload the certificate and its key from PKCS #12.
        return X509CertificateLoader.LoadPkcs12(withKey.Export(X509ContentType.Pkcs12), password: null);
    }

    private X509Certificate2 Create(MachineNames names)
    {
        Directory.CreateDirectory(folder);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN=Actors on {Environment.MachineName}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, true, 0, critical: true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true)
        );
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        request.CertificateExtensions.Add(NameConstraints.Create(names));
        var now = time.GetUtcNow();
        var authority = request.CreateSelfSigned(now - s_clockSkew, now + s_authorityLifetime);
        OwnerFile.Write(KeyPath, key.ExportPkcs8PrivateKeyPem());
        OwnerFile.Write(CertificatePath, authority.ExportCertificatePem());
        return authority;
    }
}

/// <summary>The DNS names and IP addresses under which other devices can reach this machine.</summary>
internal sealed record MachineNames(IReadOnlyList<string> Dns, IReadOnlyList<IPAddress> Addresses)
{
    public static MachineNames Current(HttpsOptions options, PublicOptions publicOptions)
    {
        var host = System.Net.Dns.GetHostName().ToLowerInvariant();
        var configured = options.Names.Concat(publicOptions.Url is { } url ? [url.Host] : []).ToArray();
        string[] dns =
        [
            "localhost",
            host,
            host.Contains('.', StringComparison.Ordinal) ? host : $"{host}.local",
            .. configured,
        ];
        var addresses = configured
            .Select(name => IPAddress.TryParse(name, out var address) ? address : null)
            .OfType<IPAddress>();
        return new MachineNames(
            [
                .. dns.Where(name => Uri.CheckHostName(name) == UriHostNameType.Dns)
                    .Select(name => name.ToLowerInvariant())
                    .Distinct(StringComparer.Ordinal),
            ],
            [
                .. new[] { IPAddress.Loopback, IPAddress.IPv6Loopback }
                    .Concat(InterfaceAddresses())
                    .Concat(addresses)
                    .Distinct(),
            ]
        );
    }

    /// <summary>Addresses that a phone on the same network could open, IPv4 first.</summary>
    public IEnumerable<IPAddress> Reachable =>
        Addresses.Where(address => !IPAddress.IsLoopback(address)).OrderBy(address => address.AddressFamily);

    private static IEnumerable<IPAddress> InterfaceAddresses() =>
        NetworkInterface
            .GetAllNetworkInterfaces()
            .Where(adapter => adapter.OperationalStatus is OperationalStatus.Up or OperationalStatus.Unknown)
            .SelectMany(adapter => adapter.GetIPProperties().UnicastAddresses)
            .Select(unicast => unicast.Address)
            // Link-local IPv6 addresses need a zone index, which browsers do not support.
            .Where(address =>
                address.AddressFamily is AddressFamily.InterNetwork
                || (address.AddressFamily is AddressFamily.InterNetworkV6 && !address.IsIPv6LinkLocal)
            );
}
