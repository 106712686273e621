namespace Actors.Http;

/// <summary>Creates HTTP handlers for URLs that staff supply. See <see cref="GuardedConnector"/>.</summary>
public static class GuardedHandler
{
    /// <param name="isInternalHost">Returns whether a host may have a private address.</param>
    public static SocketsHttpHandler Create(
        INetwork network,
        Func<string, bool> isInternalHost,
        TimeSpan connectTimeout
    ) =>
        new()
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            // Disable tracing, because the receiver's URL path may contain a secret.
            ActivityHeadersPropagator = null,
            ConnectTimeout = connectTimeout,
            MaxResponseDrainSize = 4_096,
            PooledConnectionLifetime = TimeSpan.FromMinutes(10),
            ConnectCallback = (context, cancellationToken) =>
                new GuardedConnector(network, isInternalHost(context.DnsEndPoint.Host)).ConnectAsync(
                    context.DnsEndPoint,
                    cancellationToken
                ),
        };
}
