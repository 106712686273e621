using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Doors;

/// <summary>Endpoints that check everybody out and void scans.</summary>
internal static class BulkScanEndpoints
{
    private const string BackgroundDescription =
        "The response is 200 when the work is complete. Otherwise it is 202, the work continues in the background, "
        + "and `Location` gives the URL of its progress.";

    public static void MapBulkScans(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").RequireCampaignScope(TallyScopes.Write);
        MapCheckOut(campaign.MapGroup("").WithTags("Campaigns"));
        MapVoid(campaign.MapGroup("readers/{readerId}").WithTags("Readers"));
        MapEarlyVoid(
            app.MapGroup("/api/campaigns/{slug}").RequireCampaignScope(TallyScopes.Admin).WithTags("Campaigns")
        );
    }

    private static void MapEarlyVoid(RouteGroupBuilder campaign)
    {
        campaign
            .MapPost("early-scans/void", async (Caller caller, BulkScanService bulk, string slug) =>
            {
                var progress = await bulk.VoidEarlyScansAsync(caller, slug);
                return ToResult(progress, VoidProgress.From(progress), $"/api/campaigns/{slug}/early-scans/void");
            })
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("voidEarlyScans")
            .WithAuditAction(TallyAudit.VoidEarlyScans)
            .WithSummary("Undoes all entries and exits from before the event, such as those of a rehearsal.")
            .WithDescription(
                "At an event of more than a month, multi-entry cards keep their scans. " + BackgroundDescription
            );
        campaign
            .MapGet("early-scans/void", async (Caller caller, BulkScanService bulk, string slug) =>
                VoidProgress.From(await bulk.GetEarlyVoidProgressAsync(caller, slug))
            )
            .WithName("getEarlyVoidProgress")
            .WithSummary("Returns the progress of the latest request to void the scans from before the event.");
    }

    private static void MapCheckOut(RouteGroupBuilder campaign)
    {
        campaign
            .MapPost("check-out", CheckOutEverybodyAsync)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("checkOutEverybody")
            .WithAuditAction(TallyAudit.CheckOutAttendees)
            .WithSummary("Checks out all attendees who are inside a zone, or inside any zone.")
            .WithDescription(BackgroundDescription);
        campaign
            .MapGet("check-out", async (Caller caller, BulkScanService bulk, string slug, string? zone) =>
                CheckOutProgress.From(await bulk.GetCheckOutProgressAsync(caller, slug, zone))
            )
            .WithName("getCheckOutProgress")
            .WithSummary("Returns the progress of the latest check-out of a zone, or of all zones.");
    }

    private static void MapVoid(RouteGroupBuilder reader)
    {
        reader
            .MapPost("void", VoidScansAsync)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("voidReaderScans")
            .WithAuditAction(TallyAudit.VoidScans)
            .WithSummary("Undoes a reader's entries and exits since a given time, and revokes its walk-ins.")
            .WithDescription($"{BackgroundDescription} Repeat the request to include scans that were uploaded later.");
        reader
            .MapGet("void", async (Caller caller, BulkScanService bulk, string slug, string readerId) =>
                VoidProgress.From(await bulk.GetVoidProgressAsync(caller, slug, readerId))
            )
            .WithName("getVoidProgress")
            .WithSummary("Returns the progress of the latest request to void a reader's scans.");
    }

    private static async Task<Results<Ok<CheckOutProgress>, Accepted<CheckOutProgress>>> CheckOutEverybodyAsync(
        Caller caller,
        BulkScanService bulk,
        string slug,
        string? zone,
        CheckOutRequest? body
    )
    {
        // Accept the zone in the query too, as the progress URL has it. Ignoring it would empty every zone.
        zone = body?.Zone ?? zone;
        var progress = await bulk.CheckOutEverybodyAsync(caller, slug, zone);
        var query = zone is null ? "" : $"?zone={zone}";
        return ToResult(progress, CheckOutProgress.From(progress), $"/api/campaigns/{slug}/check-out{query}");
    }

    private static async Task<Results<Ok<VoidProgress>, Accepted<VoidProgress>>> VoidScansAsync(
        Caller caller,
        BulkScanService bulk,
        ReaderService readers,
        EntryRulesLookup rules,
        string slug,
        string readerId,
        VoidScansRequest? body
    )
    {
        // Voiding cannot be reversed, so never fall back to "all scans" because of an empty value.
        if (body?.Since is "" || !Times.TryParse(body?.Since, await rules.GetTimeZoneAsync(slug), out var since))
        {
            throw ProblemException.ForField(
                "since",
                Translatable("Send 'since' in the JSON body, as an ISO 8601 time or a number of seconds since 1970.")
            );
        }

        var progress = await bulk.VoidScansAsync(caller, slug, readerId, since, endReader: body is { End: true });

        // The request may name the reader by its secret, which must not be repeated in a header.
        var publicId = ReaderRules.GetPublicId(await readers.GetUuidAsync(slug, readerId));
        return ToResult(progress, VoidProgress.From(progress), $"/api/campaigns/{slug}/readers/{publicId}/void");
    }

    private static Results<Ok<T>, Accepted<T>> ToResult<T>(BulkScanProgress progress, T body, string progressPath) =>
        progress.Status == WorkStatus.Done ? TypedResults.Ok(body) : TypedResults.Accepted(progressPath, body);
}
