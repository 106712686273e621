using System.Net.WebSockets;
using Actors.Api.Operations;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.StaffConsole;

/// <summary>
/// The endpoints with which <c>web/src/platform/console/proxy-check.ts</c> tests the reverse proxy. They do not use
/// Blazor, because a faulty proxy keeps it from starting.
/// </summary>
internal static class ProxyCheckEndpoints
{
    private const int MaxReportBytes = 4_096;

    public static void MapProxyCheck(this IEndpointRouteBuilder app)
    {
        var check = app.MapGroup("/console").WithMetadata(new RequiresSession()).ExcludeFromDescription();
        check
            .MapPost("proxy-check", CheckAsync)
            .RequireAuthorization()
            .WithMetadata(new RequestSizeLimitAttribute(MaxReportBytes));
        check
            .MapPost("proxy-check/upload", DiscardUploadAsync)
            .WithAuditAction(PlatformAudit.TestProxyUpload)
            .RequireAuthorization(Scopes.Admin)
            .WithStreamedBody()
            .WithMetadata(new RequestSizeLimitAttribute(ProxyCheckService.MaxUploadBytes));

        // This path is below /hubs/, because some proxies pass on WebSockets only for certain paths. It needs no
        // session, because the session is rejected if the proxy sends a wrong Host. Like a hub, it accepts any method:
        // a WebSocket starts with GET in HTTP/1.1, and with CONNECT in HTTP/2.
        var socket = app.CreateApplicationBuilder();
        socket.UseWebSockets();
        socket.Run(AcceptAndCloseAsync);
        app.Map("/hubs/proxy-check", socket.Build()).ExcludeFromDescription();
    }

    private static async Task<IResult> CheckAsync(
        HttpContext http,
        Caller caller,
        ProxyCheckService service,
        DeviceClocks clocks,
        ProxyCheckRequest observed
    )
    {
        if (observed.Now is { } seconds)
        {
            var user = new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(caller.Id)).AsSpan(0, 16));
            clocks.Report(user, DateTimeOffset.FromUnixTimeSeconds(seconds));
        }

        var findings = await service.CheckAsync(caller, http.Request, observed, http.RequestAborted);
        var language = http.GetLanguage(ConsoleState.GeneralArea);
        return Results.Ok(
            findings.Select(finding => new
            {
                IsError = finding.Level is FindingLevel.Error,
                Message = finding.Message.GetText(language),
                Remedy = finding.Remedy?.GetText(language),
            })
        );
    }

    private static async Task<IResult> DiscardUploadAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        await request.Body.CopyToAsync(Stream.Null, cancellationToken);
        return Results.NoContent();
    }

    private static async Task AcceptAndCloseAsync(HttpContext http)
    {
        if (!http.WebSockets.IsWebSocketRequest)
        {
            await http.WriteProblemAsync(Problem.Malformed);
            return;
        }

        using var socket = await http.WebSockets.AcceptWebSocketAsync();
        try
        {
            await socket.CloseOutputAsync(
                WebSocketCloseStatus.NormalClosure,
                statusDescription: null,
                http.RequestAborted
            );
        }
        catch (Exception exception) when (exception is WebSocketException or OperationCanceledException)
        {
            // The browser has already disconnected.
        }
    }
}
