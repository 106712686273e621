using System.Security.Cryptography.X509Certificates;

namespace Actors.Api.Https;

/// <summary>A certificate authority (CA) for this machine, stored in the data folder and installed on phones.</summary>
internal sealed class LocalAuthority(string folder, TimeProvider time)
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";
    private static readonly TimeSpan s_authorityLifetime = TimeSpan.FromDays(10 * 365);
    private static readonly TimeSpan s_clockSkewAllowance = TimeSpan.FromDays(1);

    /// <summary>The validity period of an issued certificate. Browsers reject more than 398 days.</summary>
    public static readonly TimeSpan CertificateLifetime = TimeSpan.FromDays(200);

    public static LocalAuthority FromDataFolder(DataOptions data, TimeProvider time) =>
        new(Path.Combine(data.FullPath, "https"), time);

    public string CertificatePath => Path.Combine(folder, "ca.crt");

    private string KeyPath => Path.Combine(folder, "ca.key");

    /// <summary>The certificate, without its key, of a replaced authority that phones may still trust.</summary>
    private string ReplacedPath => Path.Combine(folder, "replaced.crt");

    /// <summary>Returns the SHA-256 fingerprint, formatted as phones and browsers show it.</summary>
    public static string GetFingerprint(X509Certificate2 certificate) =>
        string.Join(':', certificate.GetCertHash(HashAlgorithmName.SHA256).Select(part => $"{part:X2}"));

    /// <summary>Reads the folder, and creates nothing.</summary>
    public AuthorityState ReadState() => new(FindBroadFingerprint(CertificatePath), FindBroadFingerprint(ReplacedPath));

    /// <summary>Ends the current authority. <see cref="OpenOrCreate"/> then creates another.</summary>
    public void Retire()
    {
        if (FindBroadFingerprint(CertificatePath) is not null)
        {
            File.Move(CertificatePath, ReplacedPath, overwrite: true);
        }

        File.Delete(CertificatePath);
    }

    public void ForgetReplaced()
    {
        if (File.Exists(ReplacedPath))
        {
            File.Delete(ReplacedPath);
        }
    }

    /// <summary>
    /// Loads the CA certificate. Creates a new one if it is missing or expires soon, or if its name constraints do not
    /// cover these host names and IP addresses.
    /// </summary>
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

    public X509Certificate2 IssueCertificate(X509Certificate2 authority, MachineNames names)
    {
        var alternatives = new SubjectAlternativeNameBuilder();
        foreach (var name in names.DnsNames)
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
        request.CertificateExtensions.Add(CreateServerUsage());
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
        using var issued = request.Create(authority, now - s_clockSkewAllowance, now + CertificateLifetime, serial);
        using var withKey = issued.CopyWithPrivateKey(key);
        // TLS on Windows cannot use an ephemeral key, so reload the certificate and its key from PKCS #12.
        return X509CertificateLoader.LoadPkcs12(withKey.Export(X509ContentType.Pkcs12), password: null);
    }

    private static X509EnhancedKeyUsageExtension CreateServerUsage() =>
        new([new Oid(ServerAuthentication)], critical: false);

    /// <summary>Returns the fingerprint of the certificate in a file, if it can vouch for more than servers.</summary>
    private static string? FindBroadFingerprint(string path)
    {
        if (!File.Exists(path))
        {
            return null;
        }

        try
        {
            using var authority = X509Certificate2.CreateFromPem(File.ReadAllText(path));
            var usages = authority.Extensions.OfType<X509EnhancedKeyUsageExtension>().FirstOrDefault();
            var isNarrow = usages?.EnhancedKeyUsages is [{ Value: ServerAuthentication }];
            return isNarrow ? null : GetFingerprint(authority);
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            // Such a file is not served either, and the attempt to serve it reports why.
            return null;
        }
    }

    private X509Certificate2 Create(MachineNames names)
    {
        Directory.CreateDirectory(folder);

        // Otherwise, a crash between the two writes below would leave the old certificate with the new key.
        Retire();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN=Actors on {Environment.MachineName}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, true, 0, critical: true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true)
        );
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        request.CertificateExtensions.Add(NameConstraints.Create(names));

        // Name constraints do not cover signed emails or programs.
        request.CertificateExtensions.Add(CreateServerUsage());
        var now = time.GetUtcNow();
        var authority = request.CreateSelfSigned(now - s_clockSkewAllowance, now + s_authorityLifetime);
        OwnerOnlyFile.Write(KeyPath, key.ExportPkcs8PrivateKeyPem());
        OwnerOnlyFile.Write(CertificatePath, authority.ExportCertificatePem());
        return authority;
    }
}
