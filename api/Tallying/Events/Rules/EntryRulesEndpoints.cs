using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Events;

/// <summary>Endpoints for a campaign's zones, ticket types and presets.</summary>
internal static class EntryRulesEndpoints
{
    private const string ZoneExample = """
        {"name":"VIP lounge","policy":"daily","types":["vip"],"windows":[["2027-03-03T18:00","2027-03-04T02:00"]],
        "dayEnds":"04:00","checkOut":true,"capacity":50,"refuseWhenFull":true}
        """;

    private const string TicketTypeExample =
        """{"name":"Day 1","colour":"#1d4ed8","windows":[["2027-03-03T04:00","2027-03-04T04:00"]]}""";

    public static void MapEntryRules(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Entry rules");
        campaign
            .MapGet("zones", ListZonesAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("listZones")
            .WithSummary("Lists a campaign's zones, starting with the zone `main`.");
        campaign
            .MapGet("zones/{zone}", GetZoneAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("getZone")
            .WithSummary("Returns a zone.");
        campaign
            .MapPut("zones/{zone}", SaveZoneAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("saveZone")
            .WithAuditAction(TallyAudit.SaveZone)
            .WithSummary("Creates or replaces a zone.")
            .WithDescription("A zone cannot be deleted, only closed.")
            .WithExample(ZoneExample)
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPost("zones/{zone}/close", CloseZoneAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("closeZone")
            .WithAuditAction(TallyAudit.CloseZone)
            .WithSummary("Refuses every entry into a zone. Attendees can still check out.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPost("zones/{zone}/reopen", ReopenZoneAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("reopenZone")
            .WithAuditAction(TallyAudit.ReopenZone)
            .WithSummary("Gives a closed zone the opening times that it had before.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapGet("ticket-types", ListTicketTypesAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("listTicketTypes")
            .WithSummary("Lists a campaign's ticket types.");
        campaign
            .MapGet("ticket-types/{type}", GetTicketTypeAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("getTicketType")
            .WithSummary("Returns a ticket type.");
        campaign
            .MapPut("ticket-types/{type}", SaveTicketTypeAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("saveTicketType")
            .WithAuditAction(TallyAudit.SaveTicketType)
            .WithSummary("Creates or replaces a ticket type.")
            .WithExample(TicketTypeExample)
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("ticket-types/{type}", DeleteTicketTypeAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("deleteTicketType")
            .WithAuditAction(TallyAudit.DeleteTicketType)
            .WithSummary("Deletes a ticket type that no zone lists.")
            .WithDescription("A type with `windows` or a `policy` is refused while an unrevoked certificate has it.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapGet("presets", ListPresetsAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("listRulePresets")
            .WithSummary("Lists the presets of entry rules, with the changes that each would make.");
        campaign
            .MapPost("presets/{presetId}", ApplyPresetAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("applyRulePreset")
            .WithAuditAction(TallyAudit.ApplyPreset)
            .WithSummary("Applies a preset atomically, and returns all zones and ticket types.")
            .WithDescription(
                "`entries` is the number of entries for the preset `multi-entry`. Default: 10. "
                    + "For `head-counts`, repeat `stops` with each name. That preset then also sets the campaign's "
                    + "`offlineRoster`, which puts the attendees' names on the phones."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<ListPage<ZoneBody>> ListZonesAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        [AsParameters] PageQuery query
    )
    {
        var rules = await service.GetRulesAsync(caller, slug);
        return rules.Zones.Page(query).Select(zone => ToBody(http, rules, zone));
    }

    private static async Task<ZoneBody> GetZoneAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string zone
    )
    {
        var rules = await service.GetRulesAsync(caller, slug);
        return ToBody(http, rules, EntryRulesService.GetZoneOrThrow(rules, zone));
    }

    private static async Task<Results<Ok<ZoneBody>, Created<ZoneBody>>> SaveZoneAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string zone,
        ZoneBody body
    )
    {
        var (rules, isNew) = await service.SaveZoneAsync(caller, slug, zone, body);
        var saved = ToBody(http, rules, rules.GetZone(zone));
        return isNew ? TypedResults.Created($"/api/campaigns/{slug}/zones/{zone}", saved) : TypedResults.Ok(saved);
    }

    private static async Task<ZoneBody> CloseZoneAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string zone
    )
    {
        var rules = await service.CloseZoneAsync(caller, slug, zone);
        return ToBody(http, rules, rules.GetZone(zone));
    }

    private static async Task<ZoneBody> ReopenZoneAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string zone
    )
    {
        var rules = await service.ReopenZoneAsync(caller, slug, zone);
        return ToBody(http, rules, rules.GetZone(zone));
    }

    private static async Task<ListPage<TicketTypeBody>> ListTicketTypesAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        [AsParameters] PageQuery query
    )
    {
        var rules = await service.GetRulesAsync(caller, slug);
        return rules.Types.Page(query).Select(type => ToBody(http, rules, type));
    }

    private static async Task<TicketTypeBody> GetTicketTypeAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string type
    )
    {
        var rules = await service.GetRulesAsync(caller, slug);
        var found = rules.FindType(type) ?? throw new ProblemException(EntryRulesProblems.TicketTypeUnknown);
        return ToBody(http, rules, found);
    }

    private static async Task<Results<Ok<TicketTypeBody>, Created<TicketTypeBody>>> SaveTicketTypeAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string type,
        TicketTypeBody body
    )
    {
        var (rules, isNew) = await service.SaveTicketTypeAsync(caller, slug, type, body);
        var saved = ToBody(http, rules, rules.FindType(type)!);
        return isNew
            ? TypedResults.Created($"/api/campaigns/{slug}/ticket-types/{type}", saved)
            : TypedResults.Ok(saved);
    }

    private static async Task<NoContent> DeleteTicketTypeAsync(
        Caller caller,
        EntryRulesService service,
        string slug,
        string type
    )
    {
        await service.DeleteTicketTypeAsync(caller, slug, type);
        return TypedResults.NoContent();
    }

    private static async Task<ListPage<PresetView>> ListPresetsAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        [AsParameters] PageQuery query,
        int? entries,
        [FromQuery] string[]? stops
    )
    {
        var rules = await service.GetRulesAsync(caller, slug);
        return new RulePresets(rules, entries, http.GetStaffApiLanguage(), stops).Describe().Page(query);
    }

    private static async Task<EntryRulesResponse> ApplyPresetAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string presetId,
        int? entries,
        [FromQuery] string[]? stops
    )
    {
        var rules = await service.ApplyPresetAsync(
            caller,
            slug,
            presetId,
            entries,
            http.GetStaffApiLanguage(),
            stops ?? []
        );
        return new EntryRulesResponse(
            [.. rules.Zones.Select(zone => ToBody(http, rules, zone))],
            [.. rules.Types.Select(type => ToBody(http, rules, type))]
        );
    }

    private static ZoneBody ToBody(HttpContext http, EntryRules rules, Zone zone) =>
        ZoneBody.From(zone) with
        {
            Description = new RuleSentences(rules, http.GetStaffApiLanguage()).DescribeZone(zone),
        };

    private static TicketTypeBody ToBody(HttpContext http, EntryRules rules, TicketType type) =>
        TicketTypeBody.From(type) with
        {
            Description = new RuleSentences(rules, http.GetStaffApiLanguage()).DescribeTypeInFull(type),
        };
}

/// <summary>All zones and ticket types of a campaign.</summary>
public sealed record EntryRulesResponse(IReadOnlyList<ZoneBody> Zones, IReadOnlyList<TicketTypeBody> TicketTypes);
