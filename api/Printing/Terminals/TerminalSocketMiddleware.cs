using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Printing;

/// <summary>Accepts WebSocket connections from terminals (RFC 6455, section 4.2).</summary>
/// <remarks>
/// This middleware must run early in the pipeline. A connection lasts for days, and any middleware that runs before
/// this one keeps its request state in memory for that long.
/// </remarks>
internal sealed class TerminalSocketMiddleware(
    RequestDelegate next,
    TerminalSocketHandler handler,
    TokenService tokens,
    AuditTrail audit,
    IGrainFactory grains,
    TerminalQrCodes codes,
    OrganisationProvider organisation,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    private const string WebSocketVersion = "13";
    private const string HandshakeGuid = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private const int KeyBytes = 16;

    private readonly string[] _routes = ["/qr", options.Value.Prefix + "/qr"];

    public Task InvokeAsync(HttpContext http)
    {
        if (
            HttpMethods.IsGet(http.Request.Method)
            && _routes.Contains(http.Request.Path.Value?.TrimEnd('/'), StringComparer.OrdinalIgnoreCase)
            && organisation.Current.IsEnabled(PrintingGrainModule.Product)
            && ComputeAcceptKey(http.Request.Headers) is { } accept
            && http.Features.Get<IHttpUpgradeFeature>() is { IsUpgradableRequest: true } upgrade
        )
        {
            return AcceptAsync(http, upgrade, accept);
        }

        return next(http);
    }

    /// <summary>
    /// Rejects a GET /qr request that is not a WebSocket handshake. Valid handshakes never reach the endpoint, because
    /// this middleware handles them.
    /// </summary>
    public static IResult RejectNonWebSocketRequest(HttpContext http)
    {
        http.Response.Headers.Upgrade = "websocket";
        http.Response.Headers.SecWebSocketVersion = WebSocketVersion;
        return PrintProblems.WebSocketRequired.ToResult();
    }

    private async Task AcceptAsync(HttpContext http, IHttpUpgradeFeature upgrade, string accept)
    {
        Caller? caller = null;
        try
        {
            if (TokenAuthenticationHandler.ReadApiToken(http.Request) is { } secret)
            {
                caller = await tokens.FindCallerAsync(secret, http.RequestAborted);
                if (caller is null)
                {
                    await http.CountFailedAttemptAsync(GuessKind.Tokens);
                }
                else if (!caller.HasScope(PrintScopes.QrTaskGet))
                {
                    await audit.AddDenialAsync(caller.WithRequest(http));
                }
            }
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            await http.WriteProblemAsync(Problem.Unavailable);
            return;
        }

        http.Response.Headers.Upgrade = "websocket";
        http.Response.Headers.Connection = "Upgrade";
        http.Response.Headers.SecWebSocketAccept = accept;
        await using var stream = new PingableStream(await upgrade.UpgradeAsync(), time);
        var prefix = codes.GetPrefix(http.Request);
        // Release the request headers, which would otherwise stay in memory for the life of the connection.
        http.Request.Headers.Clear();
        var terminal = caller?.Id ?? "";
        using var socket = new TerminalSocket(terminal, grains.GetTerminalGrain(terminal), stream, prefix, time);
        if (caller is null)
        {
            await socket.SendErrorAndCloseAsync("Not authenticated");
        }
        else if (!caller.HasScope(PrintScopes.QrTaskGet))
        {
            await socket.SendErrorAndCloseAsync("Unauthorized");
        }
        else
        {
            await handler.RunAsync(socket, http.RequestAborted);
        }
    }

    /// <summary>Returns the Sec-WebSocket-Accept value, or null if the headers are not a valid handshake.</summary>
    private static string? ComputeAcceptKey(IHeaderDictionary headers)
    {
        Span<byte> key = stackalloc byte[KeyBytes + 2];
        if (
            !headers.Upgrade.Any(value => value?.Contains("websocket", StringComparison.OrdinalIgnoreCase) == true)
            || headers.SecWebSocketVersion != WebSocketVersion
            || headers.SecWebSocketKey is not [{ Length: 24 } text]
            || !Convert.TryFromBase64String(text, key, out var length)
            || length != KeyBytes
        )
        {
            return null;
        }

#pragma warning disable CA5350 // RFC 6455 requires SHA-1 here. It is not used for security.
        return Convert.ToBase64String(SHA1.HashData(Encoding.ASCII.GetBytes(text + HandshakeGuid)));
#pragma warning restore CA5350
    }
}
