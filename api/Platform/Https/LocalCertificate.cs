using System.Security.Cryptography.X509Certificates;

namespace Actors.Api.Https;

/// <summary>The TLS certificate for <c>--https</c>, reissued near expiry or when host names or IPs change.</summary>
internal sealed class LocalCertificate(LocalAuthority authority, Func<MachineNames> names, TimeProvider time)
    : IDisposable
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_renewalMargin = TimeSpan.FromDays(30);

    private readonly Lock _lock = new();
    private X509Certificate2? _certificate;
    private string _certifiedNames = "";
    private DateTimeOffset _checkedAt;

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
                if (_certificate is null || (now - _checkedAt).Duration() >= s_checkInterval)
                {
                    _checkedAt = now;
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
        var text = string.Join(' ', [.. wanted.DnsNames, .. wanted.Addresses.Select(address => address.ToString())]);
        if (
            _certificate is null
            || text != _certifiedNames
            || _certificate.NotBefore.ToUniversalTime() > now.UtcDateTime
            || _certificate.NotAfter.ToUniversalTime() <= (now + s_renewalMargin).UtcDateTime
        )
        {
            using var signer = authority.OpenOrCreate(wanted);

            // The old certificate is left to the garbage collector, because a TLS handshake may still be using it.
            _certificate = authority.IssueCertificate(signer, wanted);
            _certifiedNames = text;
        }
    }
}
