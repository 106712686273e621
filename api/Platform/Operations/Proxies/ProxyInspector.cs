using Microsoft.AspNetCore.HttpOverrides;

namespace Actors.Api.Operations;

/// <summary>Finds the mistakes of a reverse proxy in a request, after the forwarded headers were applied.</summary>
internal sealed class ProxyInspector(ProxyOptions proxies, PublicUrlProvider address)
{
    private static readonly string[] s_forwardedHeaders =
    [
        ForwardedHeadersDefaults.XForwardedForHeaderName,
        ForwardedHeadersDefaults.XForwardedProtoHeaderName,
        ForwardedHeadersDefaults.XForwardedHostHeaderName,
    ];

    /// <summary>The headers that ASP.NET Core adds when it applies the forwarded headers of a known proxy.</summary>
    private static readonly string[] s_appliedHeaders =
    [
        ForwardedHeadersDefaults.XOriginalForHeaderName,
        ForwardedHeadersDefaults.XOriginalProtoHeaderName,
        ForwardedHeadersDefaults.XOriginalHostHeaderName,
    ];

    /// <summary>Headers that reveal a proxy, but that Actors does not use.</summary>
    private static readonly string[] s_otherProxyHeaders = ["Forwarded", "X-Real-IP"];

    /// <summary>Returns whether the request alone shows that it came through a proxy.</summary>
    public bool IsProxied(HttpRequest request) =>
        HasAny(request, s_forwardedHeaders)
        || HasAny(request, s_appliedHeaders)
        || HasAny(request, s_otherProxyHeaders)
        // nginx uses HTTP/1.0 by default. Browsers and HTTP libraries do not.
        || HttpProtocol.IsHttp10(request.Protocol)
        || (IsFromKnownProxy(request) && IsPublicHost(request));

    /// <summary>Inspects the request of an API client, which does not say which address it opened.</summary>
    public ProxyCheck Inspect(HttpRequest request)
    {
        if (!IsProxied(request))
        {
            return new ProxyCheck();
        }

        // A proxy that rewrites Host sends the address that it connects to, with the port that this process listens on.
        var namesBackEnd = address.Url is null && request.Host.Port == request.HttpContext.Connection.LocalPort;
        return InspectHeaders(request, usesHttps: address.Url?.Scheme is "https", hasWrongHost: namesBackEnd);
    }

    /// <summary>Compares a console page's request with what its browser observed.</summary>
    public ProxyCheck Inspect(HttpRequest request, Uri origin, ProxyCheckRequest observed)
    {
        var originText = origin.GetLeftPart(UriPartial.Authority);
        var linkAddress = address.GetBaseUrl(request);
        var linksMatch = Uri.TryCreate(linkAddress, UriKind.Absolute, out var links) && links == origin;
        var hostMatches = origin.Authority.Equals(request.Host.ToUriComponent(), StringComparison.OrdinalIgnoreCase);
        var isProxied = IsProxied(request) || !hostMatches || origin.Scheme != request.Scheme;

        // With a wrong host, the console's WebSocket is rejected as cross-site even if the proxy passes it on.
        var hasWrongHost = !hostMatches && address.GetSignInBaseUrl(request) != originText;
        var check = isProxied ? InspectHeaders(request, origin.Scheme is "https", hasWrongHost) : new ProxyCheck();
        return check with
        {
            Origin = originText,
            AreWebSocketsBlocked = observed.IsHubSocketBlocked || (observed.IsConsoleSocketBlocked && !hasWrongHost),
            WrongLinkAddress = isProxied && !linksMatch && !IsSeparateStaffAddress(origin) ? linkAddress : null,
            RefusedUploadBytes = observed.RefusedUploadBytes > 0 ? observed.RefusedUploadBytes : null,
        };
    }

    private static ProxyCheck InspectHeaders(HttpRequest request, bool usesHttps, bool hasWrongHost)
    {
        var headers = request.Headers;
        var areIgnored = HasAny(request, s_forwardedHeaders) && !HasAny(request, s_appliedHeaders);
        var missing = new List<string>();
        if (
            !headers.ContainsKey(ForwardedHeadersDefaults.XForwardedForHeaderName)
            && !headers.ContainsKey(ForwardedHeadersDefaults.XOriginalForHeaderName)
        )
        {
            missing.Add(ForwardedHeadersDefaults.XForwardedForHeaderName);
        }

        var ignoresScheme = areIgnored && headers.ContainsKey(ForwardedHeadersDefaults.XForwardedProtoHeaderName);
        if (usesHttps && !request.IsHttps && !ignoresScheme)
        {
            missing.Add(ForwardedHeadersDefaults.XForwardedProtoHeaderName);
        }

        // If the proxy sends the host in X-Forwarded-Host, as Apache does, trusting the proxy is the whole remedy.
        var ignoresHost = areIgnored && headers.ContainsKey(ForwardedHeadersDefaults.XForwardedHostHeaderName);
        return new ProxyCheck
        {
            WrongHost = hasWrongHost && !ignoresHost ? request.Host.ToUriComponent() : null,
            UnknownProxy = areIgnored ? FindPeer(request)?.ToString() ?? "127.0.0.1" : null,
            MissingHeaders = missing.Count > 0 ? string.Join(", ", missing) : null,
        };
    }

    private static bool HasAny(HttpRequest request, string[] headers) => headers.Any(request.Headers.ContainsKey);

    private static System.Net.IPAddress? FindPeer(HttpRequest request)
    {
        var peer = request.HttpContext.Connection.RemoteIpAddress;
        return peer is { IsIPv4MappedToIPv6: true } ? peer.MapToIPv4() : peer;
    }

    private bool IsFromKnownProxy(HttpRequest request) =>
        FindPeer(request) is { } peer && proxies.Networks.Any(network => network.Contains(peer));

    private bool IsPublicHost(HttpRequest request) =>
        string.Equals(address.Url?.Authority, request.Host.Value, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Returns whether staff use another host name than Public:Url, such as one on the intranet. That is not a mistake,
    /// unless Public:Url is a loopback address.
    /// </summary>
    private bool IsSeparateStaffAddress(Uri origin) =>
        address.Url is { IsLoopback: false } url && url.IdnHost != origin.IdnHost;
}
