using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Orleans.Connections.Security;

namespace Actors.Silo.Hosting;

/// <summary>
/// What a process shows to the others of its cluster, and requires of them. The processes have it from
/// the shared database, where the first one put it, or from a file (<c>Cluster:Certificate</c>).
/// </summary>
internal sealed class ClusterCertificate : IDisposable
{
    private const string Setting = "cluster-certificate";
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";
    private const string ClientAuthentication = "1.3.6.1.5.5.7.3.2";

    private readonly X509Certificate2Collection _known;

    public ClusterCertificate(IOptions<ClusterOptions> options, SettingStore settings)
    {
        _known = options.Value.Certificate is { } file ? FromFile(file) : FromSettings(settings);
        Tls = Options(_ => OrleansDatabase.ServiceId);
    }

    /// <summary>For both ends of connections from servers to silos.</summary>
    public TlsOptions Tls { get; }

    /// <summary>
    /// For both ends of connections between silos. Each is opened to one silo by name, and another that has started at the same
    /// address since refuses it: Orleans would use it for both, and close it ten seconds after the first one's death. What was
    /// under way then got no answer for half a minute.
    /// </summary>
    public TlsOptions BetweenSilos(SiloAddress self, Func<ClusterMembershipSnapshot> members)
    {
        var tls = Options(endpoint =>
            members()
                .Members.Values.Where(member =>
                    member.Status is not SiloStatus.Dead && member.SiloAddress.Endpoint.Equals(endpoint)
                )
                .MaxBy(member => member.SiloAddress.Generation)
                is { } wanted
                ? NameOf(wanted.SiloAddress)
                : OrleansDatabase.ServiceId
        );
        tls.LocalServerCertificateSelector = (_, name) =>
            name == NameOf(self) || name == OrleansDatabase.ServiceId ? _known[0] : null!;
        return tls;
    }

    public void Dispose()
    {
        foreach (var certificate in _known)
        {
            certificate.Dispose();
        }
    }

    private static string NameOf(SiloAddress silo) =>
        string.Create(CultureInfo.InvariantCulture, $"{silo.Generation}.{OrleansDatabase.ServiceId}");

    private TlsOptions Options(Func<EndPoint?, string> nameOf) =>
        new()
        {
            LocalCertificate = _known[0],
            ClientCertificateMode = RemoteCertificateMode.RequireCertificate,
            RemoteCertificateValidation = (shown, _, _) =>
                _known.Any(known => known.RawDataMemory.Span.SequenceEqual(shown.RawDataMemory.Span)),
            OnAuthenticateAsClient = (connection, client) => client.TargetHost = nameOf(connection.RemoteEndPoint),
        };

    /// <summary>The first certificate is shown, with the file's key; the others are accepted too, so that one can follow another.</summary>
    private static X509Certificate2Collection FromFile(string file)
    {
        try
        {
            var all = new X509Certificate2Collection();
            all.ImportFromPemFile(file);
            all[0].Dispose();
            all[0] = X509Certificate2.CreateFromPemFile(file);
            return all;
        }
        catch (Exception failure)
            when (failure is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new InvalidDataException(
                $"The file {file} (setting Cluster:Certificate) holds no certificate with its private key as PEM: {failure.Message}",
                failure
            );
        }
    }

#pragma warning disable VSTHRD002 // asked for once, while the host is built, which is synchronous
    private static X509Certificate2Collection FromSettings(SettingStore settings) =>
        [
            X509CertificateLoader.LoadPkcs12(
                settings.GetOrCreateAsync(Setting, Make, CancellationToken.None).AsTask().GetAwaiter().GetResult(),
                password: null
            ),
        ];
#pragma warning restore VSTHRD002

    private static byte[] Make()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={OrleansDatabase.ServiceId}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension(
                [new Oid(ServerAuthentication), new Oid(ClientAuthentication)],
                critical: false
            )
        );
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(50));
        return certificate.Export(X509ContentType.Pkcs12);
    }
}
