using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Printing;

/// <summary>
/// Takes the websockets of print-api's terminals (RFC 6455, section 4.2) ahead of the pipeline: each would keep
/// what it passed for as long as it lasts, which is days.
/// </summary>
internal sealed partial class TerminalSockets(
    RequestDelegate next,
    TokenService tokens,
    IGrainFactory grains,
    TerminalConnections connections,
    OpenConnections open,
    TerminalCodes codes,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<TerminalSockets> log
)
{
    private const string Version = "13";
    private const string Magic = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private const int KeyBytes = 16;

    private readonly string[] _routes = ["/qr", options.Value.Prefix + "/qr"];

    public Task InvokeAsync(HttpContext http) =>
        HttpMethods.IsGet(http.Request.Method)
        && _routes.Contains(http.Request.Path.Value?.TrimEnd('/'), StringComparer.OrdinalIgnoreCase)
        && Accept(http.Request.Headers) is { } accept
        && http.Features.Get<IHttpUpgradeFeature>() is { IsUpgradableRequest: true } upgrade
            ? TakeAsync(http, upgrade, accept)
            : next(http);

    /// <summary>Whoever comes to the route itself has asked for no websocket, or for none of this version.</summary>
    public static IResult Refuse(HttpContext http)
    {
        http.Response.Headers.Upgrade = "websocket";
        http.Response.Headers.SecWebSocketVersion = Version;
        return PrintProblems.UpgradeRequired.ToResult();
    }

    private async Task TakeAsync(HttpContext http, IHttpUpgradeFeature upgrade, string accept)
    {
        Caller? caller = null;
        try
        {
            if (TokenAuthenticationHandler.ReadSecret(http.Request) is { } secret)
            {
                caller = await tokens.FindAsync(secret, http.RequestAborted);
                if (caller is null)
                {
                    await http.CountFailedAttemptAsync(GuessKind.Tokens);
                }
            }
        }
        catch (Exception failure) when (Outages.Include(failure))
        {
            await http.WriteProblemAsync(Problem.Unavailable);
            return;
        }

        http.Response.Headers.Upgrade = "websocket";
        http.Response.Headers.Connection = "Upgrade";
        http.Response.Headers.SecWebSocketAccept = accept;
        await using var stream = new LastSeenStream(await upgrade.UpgradeAsync(), time);
        var prefix = codes.PrefixOf(http.Request);
        // read, and of no more use
        http.Request.Headers.Clear();
        var terminal = caller?.Id ?? "";
        using var socket = new TerminalSocket(terminal, grains.GetTerminalGrain(terminal), stream, prefix, time);
        await (
            caller is null ? socket.RefuseAsync("Not authenticated")
            : !caller.HasScope(Scopes.PrintQrTaskGet) ? socket.RefuseAsync("Unauthorized")
            : RunAsync(socket, http.RequestAborted)
        );
    }

    /// <summary>Keeps a terminal's connection until it ends.</summary>
    private async Task RunAsync(TerminalSocket socket, CancellationToken aborted)
    {
        await using var gone = aborted.UnsafeRegister(static socket => ((TerminalSocket)socket!).End(), socket);
        // read from the first moment on: whether it lives is seen by what it answers
        var receiving = socket.ReceiveAsync(message => HandleAsync(socket, message));
        var id = socket.Id.ToString();
        open.Add(id, new TokenCredential(socket.Terminal), socket.End);
        try
        {
            if (await connections.OpenAsync(socket))
            {
                await receiving;
                await socket.CloseAsync();
            }
            else
            {
                await socket.RefuseAsync("Token already used");
            }
        }
        catch (Exception end) when (TerminalConnections.IsEnd(end))
        {
            // the terminal comes again after a few seconds
            LogEnded(socket.Failure ?? end, socket.Terminal);
        }
        finally
        {
            open.Remove(id);
            socket.End();
            await connections.CloseAsync(socket);
            await receiving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task HandleAsync(TerminalSocket socket, TerminalMessage message)
    {
        var grain = socket.Grain;
        if (message.Abilities is { } abilities)
        {
            if (socket.Greet(abilities) is { IsEmpty: false } plain)
            {
                await grain.SentAsync(socket.Id, plain);
            }

            await grain.HelloAsync(socket.Id, abilities);
        }
        else if (message.Acknowledged is { } item)
        {
            await grain.AcknowledgeAsync(socket.Id, item);
        }
        else if (message.Reported is { } job)
        {
            await grain.ReportAsync(socket.Id, job, message.Progress!);
        }
    }

    private static string? Accept(IHeaderDictionary headers)
    {
        Span<byte> key = stackalloc byte[KeyBytes + 2];
        return
            headers.Upgrade.Any(value => value?.Contains("websocket", StringComparison.OrdinalIgnoreCase) == true)
            && headers.SecWebSocketVersion == Version
            && headers.SecWebSocketKey is [{ Length: 24 } text]
            && Convert.TryFromBase64String(text, key, out var length)
            && length == KeyBytes
#pragma warning disable CA5350 // the handshake's own hash: it protects nothing
            ? Convert.ToBase64String(SHA1.HashData(Encoding.ASCII.GetBytes(text + Magic)))
#pragma warning restore CA5350
            : null;
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "The connection of terminal {Terminal} ended.")]
    private partial void LogEnded(Exception reason, string terminal);
}
