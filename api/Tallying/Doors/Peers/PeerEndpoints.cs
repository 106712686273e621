using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Doors;

/// <summary>Endpoints that let a reader page connect to other phones and upload scans received from them.</summary>
internal static class PeerEndpoints
{
    private const int MaxRegistrationBytes = 64 << 10;
    private const int MaxRelayBytes = 2 << 20;

    public static void MapPeers(this RouteGroupBuilder pages)
    {
        pages
            .MapPost("/pointage/peers", RegisterPhoneAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxRegistrationBytes))
            .ExcludeFromDescription();
        pages
            .MapPost("/pointage/relay", RelayAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxRelayBytes))
            .ExcludeFromDescription();
    }

    /// <summary>Returns a phone's signed pass and the phones that are online, and relays WebRTC signalling.</summary>
    private static async Task<IResult> RegisterPhoneAsync(HttpContext http, PeerService peers, string? uuid)
    {
        var (reader, problem) = await peers.AuthorizeReaderAsync(http, uuid);
        if (reader is null)
        {
            return problem!.ToResult();
        }

        var body = await RequestBodies.BindAsync<RegisterPhoneRequest>(http, MaxRegistrationBytes);
        var network = ClientNetworks.GetSubscriberKey(http.Connection.RemoteIpAddress);
        return Envelope.Success(await peers.RegisterPhoneAsync(reader, body, network));
    }

    /// <summary>Uploads scans signed by other phones. Each scan is attributed to the reader that made it.</summary>
    private static async Task<IResult> RelayAsync(HttpContext http, PeerService peers, string? uuid)
    {
        var (reader, problem) = await peers.AuthorizeRelayAsync(http, uuid);
        if (reader is null)
        {
            return problem!.ToResult();
        }

        var body = await RequestBodies.BindAsync<RelayScansRequest>(http, MaxRelayBytes);
        var outcomes = await peers.RelayAsync(reader, body, http.RequestAborted);
        return Envelope.Success(new { Outcomes = outcomes });
    }
}
