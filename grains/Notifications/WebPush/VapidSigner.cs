using Lib.Net.Http.WebPush.Authentication;

namespace Actors.Notifications;

/// <summary>Signs the VAPID tokens (RFC 8292), and makes concurrent requests to a push service share one.</summary>
/// <remarks>Apple asks senders not to renew their token more than once an hour.</remarks>
internal sealed class VapidSigner(VapidKeyProvider keys, VapidContact contact, TimeProvider time) : IDisposable
{
    private readonly VapidTokenCache _tokens = new(time);
    private readonly Lock _lock = new();
    private VapidAuthentication? _authentication;

    /// <summary>Returns the parameter of the Authorization header for a push service.</summary>
    /// <remarks>The library checks its cache and signs without a lock of its own.</remarks>
    public async ValueTask<string> GetHeaderParameterAsync(string origin, CancellationToken cancellationToken)
    {
        var pair = await keys.GetAsync(cancellationToken);
        var subject = contact.GetSubject();
        lock (_lock)
        {
            _authentication ??= new VapidAuthentication(pair.PublicKey, pair.PrivateKey) { TokenCache = _tokens };
            if (_authentication.Subject != subject)
            {
                _authentication.Subject = subject;
                _tokens.Clear();
            }

            return _authentication.GetVapidSchemeAuthenticationHeaderValueParameter(origin);
        }
    }

    /// <inheritdoc cref="VapidTokenCache.EvictIfOld"/>
    public void EvictIfOld(string origin) => _tokens.EvictIfOld(origin);

    public void Dispose() => _authentication?.Dispose();
}
