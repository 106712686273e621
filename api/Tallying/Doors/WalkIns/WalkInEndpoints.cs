using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Doors;

/// <summary>The endpoint through which a reader page uploads its walk-ins.</summary>
internal static class WalkInEndpoints
{
    public static void MapWalkIns(this RouteGroupBuilder pages)
    {
        pages
            .MapPost("/pointage/walk-ins", IssueAsync)
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxEntityBytes))
            .Produces<Enveloped<WalkInsResponse>>()
            .WithExample(Examples.WalkInsRequest, Examples.WalkInsResponse)
            .WithName("issueWalkIns")
            .WithSummary("Issues certificates for up to 50 visitors who were added on a reader.")
            .WithDescription(
                "The reader chooses a random version 4 UUID for each certificate. Repeat an `unconfirmed` item, and "
                    + "upload its scans only once it is `issued` or `rejected`. Existing certificates never change, "
                    + "except that repeating an item with `cancelled: true` revokes the reader's own walk-in."
            );
        pages
            .MapPost("/pointage/walk-ins/renew", RenewAsync)
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxEntityBytes))
            .Produces<Enveloped<WalkInRenewal>>()
            .WithExample(Examples.RenewWalkInRequest, Examples.RenewWalkInResponse)
            .WithName("renewWalkInOnReader")
            .WithSummary("Makes the ticket of a walk-in who has returned valid for the present visit.")
            .WithDescription("It can be repeated, and changes no other ticket. Send the scan afterwards.");
    }

    private static async Task<IResult> RenewAsync(
        HttpContext http,
        IGrainFactory grains,
        WalkInService walkIns,
        TimeProvider time,
        string? uuid
    )
    {
        var (reader, problem) = await grains.FindValidReaderAsync(uuid, time);
        if (reader is null)
        {
            return problem!.ToResult();
        }

        BodyLease.ChargeToDevice(http, reader.Id);
        var body = await RequestBodies.BindAsync<RenewWalkInRequest>(http, RequestBodies.MaxEntityBytes);
        return Envelope.Success(await walkIns.RenewOnReaderAsync(reader.ToCaller(http), reader, body.Certificate));
    }

    private static async Task<IResult> IssueAsync(
        HttpContext http,
        IGrainFactory grains,
        WalkInService walkIns,
        TimeProvider time,
        string? uuid
    )
    {
        var (access, problem) = await grains.FindUploaderAsync(uuid, time);
        if (access is null)
        {
            return problem!.ToResult();
        }

        BodyLease.ChargeToDevice(http, access.Reader.Id);
        var body = await RequestBodies.BindAsync<WalkInsRequest>(http, RequestBodies.MaxEntityBytes);
        var response = await walkIns.IssueAsync(access.Reader.ToCaller(http), access, body, http.RequestAborted);
        return Envelope.Success(response);
    }
}
