using System.Net;
using System.Net.Sockets;

namespace Actors.Http;

/// <summary>Checks the destination of a request before it goes to the proxy, and reports a refused sign-in.</summary>
internal sealed class ProxiedRequestHandler(
    OutboundProxy proxy,
    ProxiedHostGuard guard,
    Func<string, bool> isInternalHost,
    HttpMessageHandler next
) : DelegatingHandler(next)
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var url = request.RequestUri!;
        if (NeedsCheck(url) && !await guard.IsAllowedAsync(url.IdnHost, cancellationToken))
        {
            throw new HttpRequestException(
                HttpRequestError.NameResolutionError,
                "The host is unknown or internal.",
                new SocketException((int)SocketError.HostNotFound)
            );
        }

        // Plain HTTP has no tunnel, so the proxy's refusal looks like a response from the destination.
        var response = await base.SendAsync(request, cancellationToken);
        if (response.StatusCode is not HttpStatusCode.ProxyAuthenticationRequired || proxy.IsBypassed(url))
        {
            return response;
        }

        response.Dispose();
        throw new HttpRequestException(
            HttpRequestError.ProxyTunnelError,
            "The proxy requires authentication.",
            statusCode: HttpStatusCode.ProxyAuthenticationRequired
        );
    }

    /// <summary>Only the telemetry exporter sends synchronously.</summary>
    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        NeedsCheck(request.RequestUri!)
            ? throw new NotSupportedException("Send requests to untrusted URLs asynchronously.")
            : base.Send(request, cancellationToken);

    private bool NeedsCheck(Uri url) => !proxy.IsBypassed(url) && !isInternalHost(url.IdnHost);
}
