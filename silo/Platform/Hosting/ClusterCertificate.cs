using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Orleans.Connections.Security;

namespace Actors.Silo.Hosting;

/// <summary>
/// The certificate for mutual TLS within the cluster. It is loaded from the file in <c>Cluster:Certificate</c> if that
/// is set. Otherwise the first process generates it and shares it through the database.
/// </summary>
internal sealed class ClusterCertificate : IDisposable
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";
    private const string ClientAuthentication = "1.3.6.1.5.5.7.3.2";
    private const string GatewayServerName = $"gateway.{OrleansDatabase.ServiceId}";

    private readonly X509Certificate2Collection _trusted;

    public ClusterCertificate(IOptions<ClusterOptions> options, SecretStore secrets)
    {
        _trusted = options.Value.Certificate is { } file ? FromFile(file) : LoadOrCreateInDatabase(secrets);
        Tls = CreateTlsOptions(_ => GatewayServerName);
        Tls.LocalServerCertificateSelector = (_, name) => name == GatewayServerName ? _trusted[0] : null!;
    }

    /// <summary>The TLS options for both ends of connections from API processes to silos.</summary>
    /// <remarks>
    /// A gateway rejects silos, which send another server name. A silo connects to a gateway when it forwards a call
    /// that an API process could not deliver there, as during a shutdown. After a completed handshake, Orleans would
    /// also use that connection for messages between the two silos, and lose them when the gateway closes it.
    /// </remarks>
    public TlsOptions Tls { get; }

    /// <summary>
    /// Creates the TLS options for silo-to-silo connections. With these options, a restarted silo rejects connections
    /// that were meant for its previous run at the same address.
    /// </summary>
    /// <remarks>
    /// Orleans identifies each run of a silo by a generation number. The connecting silo sends the generation that it
    /// expects as the TLS server name, and the target compares it with its own. Without this check, calls to the old
    /// and the new run would share one connection. Orleans closes that connection ten seconds after it declares the old
    /// run dead. Calls to the new run would then hang for 30 seconds.
    /// </remarks>
    public TlsOptions CreateSiloTlsOptions(SiloAddress self, Func<ClusterMembershipSnapshot> members)
    {
        var tls = CreateTlsOptions(endpoint =>
        {
            var target = members()
                .Members.Values.Where(member =>
                    member.Status is not SiloStatus.Dead && member.SiloAddress.Endpoint.Equals(endpoint)
                )
                .MaxBy(member => member.SiloAddress.Generation);
            return target is null ? OrleansDatabase.ServiceId : GetServerName(target.SiloAddress);
        });
        tls.LocalServerCertificateSelector = (_, name) =>
            name == GetServerName(self) || name == OrleansDatabase.ServiceId ? _trusted[0] : null!;
        return tls;
    }

    public void Dispose()
    {
        foreach (var certificate in _trusted)
        {
            certificate.Dispose();
        }
    }

    private static string GetServerName(SiloAddress silo) =>
        string.Create(CultureInfo.InvariantCulture, $"{silo.Generation}.{OrleansDatabase.ServiceId}");

    private TlsOptions CreateTlsOptions(Func<EndPoint?, string> getServerName) =>
        new()
        {
            LocalCertificate = _trusted[0],
            ClientCertificateMode = RemoteCertificateMode.RequireCertificate,
            RemoteCertificateValidation = (presented, _, _) =>
                _trusted.Any(trusted => trusted.RawDataMemory.Span.SequenceEqual(presented.RawDataMemory.Span)),
            OnAuthenticateAsClient = (connection, client) =>
                client.TargetHost = getServerName(connection.RemoteEndPoint),
        };

    /// <summary>
    /// Loads the certificates in a PEM file. The first one, with the file's private key, identifies this process. All
    /// of them are trusted, so that a certificate can be rotated.
    /// </summary>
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
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException
            )
        {
            throw new InvalidDataException(
                $"The file {file} (setting Cluster:Certificate) must contain a PEM certificate and its private key: "
                    + exception.Message,
                exception
            );
        }
    }

#pragma warning disable VSTHRD002 // Called once, while the host is being built, which is synchronous.
    private static X509Certificate2Collection LoadOrCreateInDatabase(SecretStore secrets) =>
        [
            X509CertificateLoader.LoadPkcs12(
                secrets
                    .GetOrCreateAsync(SecretSetting.ClusterCertificate, Generate, CancellationToken.None)
                    .AsTask()
                    .GetAwaiter()
                    .GetResult(),
                password: null
            ),
        ];
#pragma warning restore VSTHRD002

    private static byte[] Generate()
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
