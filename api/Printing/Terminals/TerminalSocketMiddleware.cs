using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Printing;

/// <summary>Accepts WebSocket connections from terminals (RFC 6455, section 4.2).</summary>
/// <remarks>
/// This middleware must run early in the pipeline. A connection lasts for days, and any middleware that runs before
/// this one keeps its request state in memory for that long.
/// </remarks>
internal sealed partial class TerminalSocketMiddleware(
    RequestDelegate next,
    TokenService tokens,
    AuditTrail audit,
    IGrainFactory grains,
    TerminalConnections connections,
    ConnectionRevalidator open,
    TerminalQrCodes codes,
    OrganisationProvider organisation,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<TerminalSocketMiddleware> logger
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
            && organisation.Current.IsEnabled(ProductModule.Printing)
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
                    await audit.AddAsync(caller.WithRequest(http), StatusCodes.Status403Forbidden);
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
            await RunAsync(socket, http.RequestAborted);
        }
    }

    /// <summary>Serves a terminal's connection until it closes.</summary>
    private async Task RunAsync(TerminalSocket socket, CancellationToken aborted)
    {
        await using var abortRegistration = aborted.UnsafeRegister(
            static socket => ((TerminalSocket)socket!).AbortConnection(),
            socket
        );
        // Start reading before registering with the grain. Otherwise the terminal's replies to pings would go unread.
        var receiving = socket.RunReceiveLoopAsync(message => HandleAsync(socket, message));
        var id = socket.Id.ToString();
        open.Track(id, new TokenCredential(socket.TerminalId), socket.AbortConnection);
        open.Track(ModuleCredential.GetKey(id), new ModuleCredential(ProductModule.Printing), socket.AbortConnection);
        try
        {
            if (await connections.TryRegisterAsync(socket))
            {
                await receiving;
                await socket.CloseAsync();
            }
            else
            {
                await socket.SendErrorAndCloseAsync("Token already used");
            }
        }
        catch (Exception exception) when (TerminalConnections.IsDisconnect(exception))
        {
            // The terminal reconnects after a few seconds.
            LogEnded(socket.SendException ?? exception, socket.TerminalId);
        }
        finally
        {
            open.Untrack(id);
            open.Untrack(ModuleCredential.GetKey(id));
            socket.AbortConnection();
            await connections.UnregisterAsync(socket);
            await receiving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task HandleAsync(TerminalSocket socket, TerminalMessage message)
    {
        var grain = socket.Grain;
        if (message.Abilities is { } abilities)
        {
            if (socket.ApplyHello(abilities) is { IsEmpty: false } sentWithoutId)
            {
                await grain.MarkSentInPrintApiFormatAsync(socket.Id, sentWithoutId);
            }

            await grain.SetAbilitiesAsync(socket.Id, abilities);
        }
        else if (message.AcknowledgedId is { } item)
        {
            await grain.AcknowledgeAsync(socket.Id, item);
        }
        else if (message.ReportedJobId is { } job)
        {
            await grain.ReportProgressAsync(socket.Id, job, message.Progress!);
        }
        else if (message.Printer is { } printer)
        {
            await grain.ReportPrinterAsync(socket.Id, printer.ToReport());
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

    [LoggerMessage(Level = LogLevel.Debug, Message = "The connection of terminal {Terminal} ended.")]
    private partial void LogEnded(Exception reason, string terminal);
}
