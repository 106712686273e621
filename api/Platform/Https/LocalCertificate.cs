using System.Security.Cryptography.X509Certificates;

namespace Actors.Api.Https;

/// <summary>The TLS certificate from the local CA, reissued near expiry or when host names or IPs change.</summary>
internal sealed class LocalCertificate(LocalAuthority authority, MachineNamesSource names, TimeProvider time)
    : IDisposable
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_renewalMargin = TimeSpan.FromDays(30);

    private readonly Lock _lock = new();
    private X509Certificate2? _certificate;
    private string _certifiedNames = "";
    private volatile string _authorityFingerprint = "";
    private DateTimeOffset _checkedAt;

    public string AuthorityPath => authority.CertificatePath;

    /// <summary>The SHA-256 fingerprint of the CA certificate, formatted as phones and browsers show it.</summary>
    public string AuthorityFingerprint
    {
        get
        {
            // Creates the CA if it does not exist yet.
            _ = Current;
            return _authorityFingerprint;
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

    /// <summary>Reissues the certificate if needed, without waiting for the next periodic check.</summary>
    public void Refresh()
    {
        lock (_lock)
        {
            RenewIfNeeded(time.GetUtcNow());
        }
    }

    /// <summary>Creates a new CA and certificate. Returns false if the CA's rights are narrow already.</summary>
    public bool TryReplaceBroadAuthority()
    {
        lock (_lock)
        {
            if (authority.ReadState().Broad is null)
            {
                return false;
            }

            authority.Retire();

            // If the renewal fails, the next check repeats it.
            _certifiedNames = "";
            RenewIfNeeded(time.GetUtcNow());
            return true;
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
            _authorityFingerprint = LocalAuthority.GetFingerprint(signer);
        }
    }
}
