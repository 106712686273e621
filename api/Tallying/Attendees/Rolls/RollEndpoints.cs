using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Endpoints for the roll of a zone.</summary>
internal static class RollEndpoints
{
    private const string FiltersDescription =
        "`state` is `present` (inside the zone now, with any ticket), `not-checked-out` (the stay ended less than 24 "
        + "hours ago without an exit) or `missing` (neither, with a ticket that is valid for the zone now or later "
        + "today, and is for a current session or for none). Omit it for all. In a zone with `headCount`, "
        + "`missing` and `not-checked-out` are those who were with the group in any zone, and come first. "
        + "The other valid tickets are `away`. "
        + "`type` is the ID of a ticket type, or `(none)`. For a list in advance, `sessionId` or, without sessions, "
        + "`day` (such as `2026-06-12`) selects the tickets that are valid then.";

    public static void MapRolls(this IEndpointRouteBuilder app)
    {
        var zone = app.MapGroup("/api/campaigns/{slug}/zones/{zone}")
            .WithTags("Certificates")
            .RequireCampaignScope(TallyScopes.Read);
        zone.MapGet("roll", ListAsync)
            .WithName("listRoll")
            .WithAuditAction(TallyAudit.ListRoll)
            .WithSummary("Lists the attendees who are present in a zone or missing from it, by surname.")
            .WithDescription("Each item's `rollState` tells its state. " + FiltersDescription);
        zone.MapGet("roll.pdf", ExportAsync)
            .ProducesFile("application/pdf")
            .WithName("exportRollPdf")
            .WithAuditAction(TallyAudit.ExportRoll)
            .WithSummary("Exports a zone's roll of at most 5,000 attendees as a PDF, with a column for signatures.")
            .WithDescription(
                "Repeat `details` for up to four keys of the metadata or data, which each get a column. "
                    + "The list of those present ends with those who are not checked out. "
                    + "`language` is any available language, such as `en` (the default) or `fr`. "
                    + FiltersDescription
            );
    }

    private static Task<ListPage<AttendeeLine>> ListAsync(
        Caller caller,
        RollService rolls,
        string slug,
        string zone,
        [AsParameters] ListQuery query,
        string? state,
        string? type,
        string? day,
        Guid? sessionId,
        CancellationToken cancellationToken
    ) => rolls.ListRollAsync(caller, slug, new RollQuery(zone, state, type, day, sessionId), query, cancellationToken);

    private static async Task<IResult> ExportAsync(
        Caller caller,
        RollService rolls,
        string slug,
        string zone,
        string? state,
        string? type,
        string? day,
        Guid? sessionId,
        [FromQuery] string[]? details,
        string? language,
        CancellationToken cancellationToken
    )
    {
        var pdf = await rolls.ExportRollAsync(
            caller,
            slug,
            new RollQuery(zone, state, type, day, sessionId),
            [.. (details ?? []).Where(key => !string.IsNullOrEmpty(key))],
            AttendanceEndpoints.ParseLanguage(language),
            cancellationToken
        );
        return Results.File(pdf, "application/pdf", $"{slug}-{zone}-roll.pdf");
    }
}
