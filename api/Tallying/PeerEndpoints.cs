using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying;

/// <summary>Endpoints that let a reader page connect to other phones and upload scans received from them.</summary>
internal static class PeerEndpoints
{
    private const int MaxReportBytes = 64 << 10;
    private const int MaxRelayBytes = 2 << 20;

    public static void MapPeers(this RouteGroupBuilder pages)
    {
        pages
            .MapPost("/pointage/peers", ReportAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxReportBytes))
            .WithExample(Examples.PeerReport, Examples.PeerResponse)
            .WithName("readerPeers")
            .WithSummary("Issues a pass to a phone, lists other online phones and exchanges link codes with them.");
        pages
            .MapPost("/pointage/relay", RelayAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxRelayBytes))
            .WithExample(Examples.Relay, Examples.Relayed)
            .WithName("relayScans")
            .WithSummary("Uploads scans signed by other phones. Each scan is attributed to the reader that made it.");
    }

    private static async Task<IResult> ReportAsync(HttpContext http, PeerService peers, string? uuid)
    {
        var (reader, problem) = await peers.OpenAsync(http, uuid);
        if (reader is null)
        {
            return problem!.ToResult();
        }

        var body = await RequestBodies.BindAsync<PeerBody>(http, MaxReportBytes);
        var network = GuessLimiter.GetNetworkKey(http.Connection.RemoteIpAddress);
        return Envelope.Success(await peers.ReportAsync(reader, body, network));
    }

    private static async Task<IResult> RelayAsync(HttpContext http, PeerService peers, string? uuid)
    {
        var (reader, problem) = await peers.OpenAsync(http, uuid);
        if (reader is null)
        {
            return problem!.ToResult();
        }

        var body = await RequestBodies.BindAsync<RelayBody>(http, MaxRelayBytes);
        var outcomes = await peers.RelayAsync(reader, body, http.RequestAborted);
        return Envelope.Success(new { Outcomes = outcomes });
    }
}

/// <summary>The request with which a phone registers for peer-to-peer links.</summary>
/// <param name="Key">The phone's P-256 public key, as a base64 SubjectPublicKeyInfo.</param>
/// <param name="Calls">The link codes to deliver to other phones.</param>
internal sealed record PeerBody(
    [property: StringLength(200)] string Key,
    [property: MaxLength(32)] PeerCall?[]? Calls = null
);

/// <summary>Signed scans that a phone received from other phones.</summary>
/// <param name="Passes">The passes of the phones that signed the scans.</param>
internal sealed record RelayBody(
    [property: MaxLength(500)] SignedPayload?[] Passes,
    [property: MaxLength(500)] SignedPayload?[] Scans
);

/// <summary>The response to a phone's peer registration.</summary>
/// <param name="PassKey">The public key that verifies the campaign's passes, as a base64 SubjectPublicKeyInfo.</param>
/// <param name="Revocations">A signed <see cref="Tallying.Revocations"/>.</param>
/// <param name="Phones">The phones that this phone can try to connect to, best candidates first.</param>
/// <param name="Calls">The link codes that other phones sent to this phone.</param>
internal sealed record PeerResponse(
    SignedPayload Pass,
    string PassKey,
    SignedPayload Revocations,
    ImmutableArray<Guid> Phones,
    ImmutableArray<PeerCall> Calls
);
