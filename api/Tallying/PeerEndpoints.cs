using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying;

/// <summary>What a reader's page asks so that it can link with other phones, and hand in what it heard from them.</summary>
internal static class PeerEndpoints
{
    private const int MaxReportBytes = 64 << 10;
    private const int MaxRelayBytes = 2 << 20;

    public static void MapPeers(this RouteGroupBuilder pages)
    {
        pages
            .MapPost("/pointage/peers", ReportAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxReportBytes))
            .WithExample(Examples.PeerReport, Examples.PeerNews)
            .WithName("readerPeers")
            .WithSummary(
                "Gives a phone its pass, names other phones that are online, and carries link codes between them."
            );
        pages
            .MapPost("/pointage/relay", RelayAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxRelayBytes))
            .WithExample(Examples.Relay, Examples.Relayed)
            .WithName("relayScans")
            .WithSummary("Hands in scans that phones have signed, each in the name of its own reader.");
    }

    private static async Task<IResult> ReportAsync(HttpContext http, PeerService peers, string? uuid)
    {
        var (reader, problem) = await peers.OpenAsync(http, uuid);
        return reader is null
            ? problem!.ToResult()
            : Envelope.Of(
                await peers.ReportAsync(
                    reader,
                    await Bodies.BindAsync<PeerBody>(http, MaxReportBytes),
                    GuessLimiter.Network(http.Connection.RemoteIpAddress)
                )
            );
    }

    private static async Task<IResult> RelayAsync(HttpContext http, PeerService peers, string? uuid)
    {
        var (reader, problem) = await peers.OpenAsync(http, uuid);
        return reader is null
            ? problem!.ToResult()
            : Envelope.Of(
                new
                {
                    Outcomes = await peers.RelayAsync(
                        reader,
                        await Bodies.BindAsync<RelayBody>(http, MaxRelayBytes),
                        http.RequestAborted
                    ),
                }
            );
    }
}

/// <summary>What a phone says of itself.</summary>
/// <param name="Key">Its public key: P-256, SubjectPublicKeyInfo in base64.</param>
internal sealed record PeerBody(
    [property: StringLength(200)] string Key,
    [property: MaxLength(32)] PeerCall?[]? Calls = null
);

/// <summary>Scans that a phone heard from others.</summary>
/// <param name="Passes">Of the phones that signed them.</param>
internal sealed record RelayBody(
    [property: MaxLength(500)] Signed?[] Passes,
    [property: MaxLength(500)] Signed?[] Scans
);

/// <param name="PassKey">The public key of the campaign's passes, written as a phone's.</param>
/// <param name="Revocations">A signed <see cref="Tallying.Revocations"/>.</param>
internal sealed record PeerAnswer(
    Signed Pass,
    string PassKey,
    Signed Revocations,
    ImmutableArray<Guid> Phones,
    ImmutableArray<PeerCall> Calls
);
