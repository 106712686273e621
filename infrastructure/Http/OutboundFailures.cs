using System.Net;
using System.Net.Sockets;

namespace Actors.Http;

/// <summary>Why an HTTP request got no response. These codes are stored, and returned by the API.</summary>
public static class OutboundFailures
{
    public const string Address = "address";
    public const string Connection = "connection";
    public const string Timeout = "timeout";
    public const string Tls = "tls";
    public const string ProxyUnreachable = "proxy_unreachable";
    public const string ProxyAuthentication = "proxy_authentication";
    public const string ProxyRefused = "proxy_refused";
    public const string ProxyGateway = "proxy_gateway";

    public static string Classify(Exception exception) =>
        FindProxyOrTlsFailure(exception)
        ?? exception switch
        {
            OperationCanceledException => Timeout,
            { InnerException: SocketException { SocketErrorCode: SocketError.HostNotFound } } => Address,
            _ => Connection,
        };

    /// <summary>Returns the code of a failure that <see cref="OutboundOptions"/> may remedy, or null.</summary>
    public static string? FindProxyOrTlsFailure(Exception? exception) =>
        exception switch
        {
            null => null,
            HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } => Tls,
            HttpRequestException { HttpRequestError: HttpRequestError.ProxyTunnelError } refusal => ClassifyProxyStatus(
                refusal.StatusCode
            ),
            _ => FindProxyOrTlsFailure(exception.InnerException),
        };

    /// <summary>Returns the cause and its remedy, or null if the text is not one of the codes.</summary>
    public static LocalizableText? Describe(string? code) =>
        code switch
        {
            Address => Translatable(
                "The host is unknown or internal. If your network has a proxy, set Outbound:Proxy."
            ),
            Connection => Translatable("The connection failed. Check the firewall and Outbound:Proxy."),
            Timeout => Translatable("There was no response in time. Check the firewall and Outbound:Proxy."),
            Tls => Translatable(
                "No secure connection was made. Check the certificate’s name and dates. For a private authority or a "
                    + "proxy that inspects traffic, set Outbound:Authority."
            ),
            ProxyUnreachable => Translatable("The outbound proxy cannot be reached. Check Outbound:Proxy."),
            ProxyAuthentication => Translatable(
                "The outbound proxy requires a valid user name and password (HTTP 407). Check Outbound:Proxy."
            ),
            ProxyRefused => Translatable(
                "The outbound proxy refuses this destination. Allow it on the proxy, or add it to Outbound:Bypass."
            ),
            ProxyGateway => Translatable(
                "The outbound proxy cannot reach this destination. If it is internal, add it to Outbound:Bypass."
            ),
            _ => null,
        };

    private static string ClassifyProxyStatus(HttpStatusCode? status) =>
        status switch
        {
            null => ProxyUnreachable,
            // Tinyproxy answers a wrong password with 401.
            HttpStatusCode.ProxyAuthenticationRequired or HttpStatusCode.Unauthorized => ProxyAuthentication,
            >= HttpStatusCode.InternalServerError => ProxyGateway,
            _ => ProxyRefused,
        };
}
