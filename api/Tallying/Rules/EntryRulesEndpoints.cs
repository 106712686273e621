namespace Actors.Api.Tallying;

/// <summary>Endpoints for a campaign's zones, ticket types and presets, and for simulating an entry.</summary>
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
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .WithTags("Entry rules")
            .ProducesProblem(StatusCodes.Status404NotFound);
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
            .WithSummary("Creates or replaces a zone.")
            .WithDescription("A zone cannot be deleted. To close it, set `windows` to an empty list.")
            .WithExample(ZoneExample)
            .ProducesValidationProblem()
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
            .WithSummary("Creates or replaces a ticket type.")
            .WithExample(TicketTypeExample)
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("ticket-types/{type}", DeleteTicketTypeAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("deleteTicketType")
            .WithSummary("Deletes a ticket type that no zone lists.")
            .WithDescription("Certificates keep the type's ID, and are no longer limited to its `windows`.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapGet("presets", ListPresetsAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("listRulePresets")
            .WithSummary("Lists the presets of entry rules, with the changes that each would make.");
        campaign
            .MapPost("presets/{preset}", ApplyPresetAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("applyRulePreset")
            .WithSummary("Applies a preset atomically, and returns all zones and ticket types.")
            .WithDescription("`entries` is the number of entries for the preset `multi-entry`. Default: 10.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapGet("certificates/{certificateId}/admission", CheckAdmissionAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("checkAdmission")
            .WithSummary("Returns whether a certificate would be admitted, and why. Nothing is recorded.")
            .WithDescription(
                "`zone` defaults to `main`. `at` is an ISO 8601 time and defaults to now. A time without an offset "
                    + "is in the campaign's time zone."
            );
    }

    private static async Task<ZonesResponse> ListZonesAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug
    )
    {
        var rules = await service.GetRulesAsync(caller, slug);
        return new ZonesResponse([.. rules.Zones.Select(zone => ToBody(http, rules, zone))]);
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

    private static async Task<ZoneBody> SaveZoneAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string zone,
        ZoneBody body
    )
    {
        var rules = await service.SaveZoneAsync(caller, slug, zone, body);
        return ToBody(http, rules, rules.GetZone(zone));
    }

    private static async Task<TicketTypesResponse> ListTicketTypesAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug
    )
    {
        var rules = await service.GetRulesAsync(caller, slug);
        return new TicketTypesResponse([.. rules.Types.Select(type => ToBody(http, rules, type))]);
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

    private static async Task<TicketTypeBody> SaveTicketTypeAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string type,
        TicketTypeBody body
    )
    {
        var rules = await service.SaveTicketTypeAsync(caller, slug, type, body);
        return ToBody(http, rules, rules.FindType(type)!);
    }

    private static async Task<IResult> DeleteTicketTypeAsync(
        Caller caller,
        EntryRulesService service,
        string slug,
        string type
    )
    {
        await service.DeleteTicketTypeAsync(caller, slug, type);
        return Results.NoContent();
    }

    private static async Task<PresetsResponse> ListPresetsAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        int? entries
    )
    {
        var rules = await service.GetRulesAsync(caller, slug);
        return new PresetsResponse(new RulePresets(rules, entries, GetResponseLanguage(http)).Describe());
    }

    private static async Task<EntryRulesResponse> ApplyPresetAsync(
        HttpContext http,
        Caller caller,
        EntryRulesService service,
        string slug,
        string preset,
        int? entries
    )
    {
        var rules = await service.ApplyPresetAsync(caller, slug, preset, entries, GetResponseLanguage(http));
        return new EntryRulesResponse(
            [.. rules.Zones.Select(zone => ToBody(http, rules, zone))],
            [.. rules.Types.Select(type => ToBody(http, rules, type))]
        );
    }

    private static Task<AdmissionCheck> CheckAdmissionAsync(
        HttpContext http,
        Caller caller,
        AdmissionCheckService service,
        string slug,
        string certificateId,
        string? zone,
        string? at
    ) =>
        service.CheckAdmissionAsync(
            caller,
            slug,
            certificateId,
            zone,
            at,
            GetResponseLanguage(http),
            http.RequestAborted
        );

    private static Language GetResponseLanguage(HttpContext http) =>
        http.FindRequestedLanguage(area: "console") ?? Language.English;

    private static ZoneBody ToBody(HttpContext http, EntryRules rules, Zone zone) =>
        new(
            zone.Name,
            WireNames.Format(zone.Policy),
            zone.Max,
            zone.Types,
            ToPairs(zone.Windows),
            zone.DayEnds.ToString(EntryRulesParser.TimeOfDayFormat, CultureInfo.InvariantCulture),
            zone.CheckOut,
            zone.Capacity,
            zone.RefuseWhenFull,
            zone.Id,
            new RuleSentences(rules, GetResponseLanguage(http)).DescribeZone(zone)
        );

    private static TicketTypeBody ToBody(HttpContext http, EntryRules rules, TicketType type) =>
        new(
            type.Name,
            type.Colour,
            ToPairs(type.Windows),
            type.Id,
            new RuleSentences(rules, GetResponseLanguage(http)).DescribeType(type)
        );

    private static string?[]?[]? ToPairs(TimeWindow[]? windows) =>
        windows?.Select(window => new[] { Times.Format(window.From), Times.Format(window.Until) }).ToArray();
}

/// <summary>A campaign's zones, starting with the zone <c>main</c>.</summary>
public sealed record ZonesResponse(IReadOnlyList<ZoneBody> Items);

/// <summary>A campaign's ticket types, in order of creation.</summary>
public sealed record TicketTypesResponse(IReadOnlyList<TicketTypeBody> Items);

/// <summary>The presets of entry rules.</summary>
public sealed record PresetsResponse(IReadOnlyList<PresetView> Items);

/// <summary>All zones and ticket types of a campaign.</summary>
public sealed record EntryRulesResponse(IReadOnlyList<ZoneBody> Zones, IReadOnlyList<TicketTypeBody> TicketTypes);
